import { X } from 'lucide-react'
import { use, useEffect, useMemo, useRef } from 'react'
import type { Future } from '../../engine/explore/futures.ts'
import {
  kindsOf,
  type Outcome,
  outcomesOf,
  receiversOf,
  sentenceOf,
  usualFinds,
} from '../../scene/futures.ts'
import { useAsked } from '../../store/futures/asked.ts'
import { originOf } from '../../store/futures/originOf.ts'
import type { Tried } from '../../store/futures/tryOrders.ts'
import { useTrying } from '../../store/futures/useTrying.ts'
import type { Opened } from '../../store/opened.ts'
import { usePlayer } from '../../store/player.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { Button } from '../Button.tsx'
import { LaneSourceContext } from '../useNodeTone.ts'
import { useSize } from '../useSize.ts'
import { ChosenOrder } from './ChosenOrder.tsx'
import styles from './Futures.module.css'
import { Legend } from './Legend.tsx'
import { moveAmongOrders } from './moveAmongOrders.ts'
import { OutcomeGroup } from './OutcomeGroup.tsx'
import { OutcomeTable } from './OutcomeTable.tsx'
import { TryingProgress } from './TryingProgress.tsx'
import { useFocusWhileOpen } from './useFocusWhileOpen.ts'

/** What could happen after the step on screen: what comes of every order in which the messages in flight may arrive. */
export function Futures() {
  const opened = useSession((session) => session.opened)
  return opened && <FuturesOf opened={opened} />
}

function FuturesOf({ opened }: { opened: Opened }) {
  const { tree, branch, cursor, protocol } = opened
  const { scenario } = tree.branch(branch)
  const { tried, futures, state, why, cancel } = useTrying({ scenario, step: cursor })
  const lab = use(LaneSourceContext)
  const outcomes = useMemo(
    () => outcomesOf(futures, protocol.suite.properties, lab?.hiddenProperties?.(scenario.config)),
    [futures, protocol, lab, scenario],
  )
  useSaid(state === 'done' ? tried : undefined, outcomes)
  const look = useMemo(
    () => ({
      travellers: new Map(tried?.travellers.map((traveller) => [traveller.id, traveller])),
      receivers: receiversOf(tried?.travellers ?? []),
      kinds: kindsOf(tried?.travellers ?? []),
      usual: usualFinds(futures),
    }),
    [tried, futures],
  )
  const order = useAsked((asked) => asked.order)
  const someFindOther = futures.some(({ order, finds }) =>
    order.some((id, i) => finds[i] !== look.usual.get(id)),
  )
  const chosen = futures.find((future) => future.order === order)
  const presenting = useView((view) => view.presenting)
  const box = useRef<HTMLElement>(null)
  const content = useRef<HTMLDivElement>(null)
  const width = useSize(content)?.width ?? 0
  useFocusWhileOpen(box)
  const wordsOf = (future: Future) =>
    future.order
      .map((id) => {
        const message = look.travellers.get(id)
        return `${message?.label} to ${message?.to}`
      })
      .join(', then ')
  const enter = (future: Future) => {
    usePlayer.getState().seek(cursor)
    useSession.getState().grow(originOf(opened, future.order))
  }
  return (
    <section
      ref={box}
      className={styles.futures}
      tabIndex={-1}
      aria-label="What if?"
      data-futures={state}
      data-presenting={presenting || undefined}
    >
      <header>
        <h2 className={presenting ? 'visually-hidden' : undefined}>What if the order changes?</h2>
        {chosen && (
          <Button weight="solid" onClick={() => enter(chosen)}>
            Run this order
          </Button>
        )}
        <Button
          className={styles.close}
          weight="quiet"
          aria-label="Close"
          title="Close (Esc)"
          onClick={useAsked.getState().close}
        >
          <X size={18} aria-hidden="true" />
        </Button>
      </header>
      <TryingProgress state={state} done={futures.length} total={tried?.total} why={why} onCancel={cancel} />
      {tried && <Legend travellers={tried.travellers} kinds={look.kinds} someFindOther={someFindOther} />}
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the arrows move among the buttons within */}
      <div ref={content} className={styles.groups} onKeyDown={moveAmongOrders}>
        {outcomes.map((outcome) => (
          <OutcomeGroup
            key={JSON.stringify([outcome.milestones, outcome.broken])}
            outcome={outcome}
            all={outcomes}
            look={look}
            width={width}
            tabStop={order.length > 0 ? order : outcomes[0]?.futures[0]?.order}
            wordsOf={wordsOf}
            onEnter={enter}
          />
        ))}
      </div>
      {/* In a room the orders stand whole; who leads it has read this. */}
      {tried && !presenting && (
        <p className={styles.note}>
          {someFindOther &&
            'A message is drawn hollow if its receiver handles it differently than in the current run. '}
          Only these {tried.travellers.length} messages are reordered
          {tried.others > 0 && `, out of ${tried.travellers.length + tried.others} in flight`}. Later messages
          have their usual delays.
        </p>
      )}
      <OutcomeTable outcomes={outcomes} wordsOf={wordsOf} />
      {!presenting && <ChosenOrder future={chosen} look={look} />}
    </section>
  )
}

/** Says above the figure what came of all orders, for as long as they are shown. */
function useSaid(tried: Tried | undefined, outcomes: readonly Outcome[]): void {
  useEffect(() => {
    if (tried === undefined) return
    const { say } = useView.getState()
    say(sentenceOf({ ...tried, moved: tried.travellers.length }, outcomes))
    return () => say(undefined)
  }, [tried, outcomes])
}
