import { use, useCallback, useEffect, useMemo, useRef, useState } from 'react'
import type { MessageRecord } from '../../engine/record/step.ts'
import { formatCountWithSeparators, formatWithSeparators } from '../../engine/text/plural.ts'
import { formatNodeName } from '../../scene/nodeName.ts'
import { layOutSequenceDiagram } from '../../scene/sequenceDiagram.ts'
import type { LanesOfMessage } from '../../scene/sharedLabViews.ts'
import { formatStepNumber } from '../../scene/stepNumber.ts'
import { useTargetStep } from '../../store/player/atCursor.ts'
import { listMessagesOfRun } from '../../store/player/messagesOfSteps.ts'
import { closeOpenedStep, useOpenedStep } from '../../store/player/openedStep.ts'
import { usePreferences } from '../../store/preferences.ts'
import { useIsStudying } from '../../store/presentedStop.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { useMeasuredSize } from '../../ui/hooks/useElementSize.ts'
import { SharedLabViewsContext } from '../../ui/narration/useNodeChipStyle.ts'
import { useNotation } from '../../ui/narration/useNotation.ts'
import { FigureZoomContext } from '../../ui/stage/zoom/figureZoom.ts'
import { PlaybackSpeedMenu } from '../../ui/timeline/controls/PlaybackSpeedMenu.tsx'
import { StepDetailSwitch } from '../../ui/timeline/controls/StepDetailSwitch.tsx'
import { describeMessageTiming, formatShortSimulatedTime } from '../../ui/timeline/timelineText.ts'
import { copyAsPicture } from './copyAsPicture.ts'
import styles from './MessagesPanel.module.css'
import { formatTitleOfStep, useHeadingsOfRun } from './messageTitles.ts'
import { SequenceDiagram } from './SequenceDiagram.tsx'
import { listSequenceLanes, listSequenceRows, MESSAGES_PER_PAGE } from './sequenceRows.ts'

interface MessagesPanelProps {
  /** The clock of "Build your own" has its own speed, and no key steps. */
  readonly isOnClock: boolean
}

/** The sequence diagram of the opened step, or else of the whole run. */
export function MessagesPanel(props: MessagesPanelProps) {
  const opened = useLoadedRun()
  return opened && <PanelOfRun {...props} opened={opened} />
}

function PanelOfRun({ opened, isOnClock }: MessagesPanelProps & { readonly opened: LoadedRun }) {
  const { recording, protocol, length } = opened
  const step = useOpenedStep()
  const content = useMemo(() => step ?? listMessagesOfRun(recording, length), [step, recording, length])
  const { messages, backgroundCount } = content
  const targetStep = useTargetStep()
  // A chapter's footer has no switch that would lead back from All messages.
  const isStudying = useIsStudying()
  // Like the sentence, an opened step already shows the message that the animation leads to.
  const cursor = (step && targetStep) ?? opened.cursor
  const latest = messages.findLastIndex(({ sentStep }) => sentStep <= cursor)
  const [chosen, setChosen] = useState<{ readonly page: number; readonly cursor: number }>()
  const pageCount = Math.ceil(messages.length / MESSAGES_PER_PAGE)
  const wantedPage = chosen?.cursor === cursor ? chosen.page : Math.floor(latest / MESSAGES_PER_PAGE)
  const page = Math.max(0, Math.min(wantedPage, pageCount - 1))

  const [scroller, size] = useMeasuredSize()
  const scale = Math.max(1, use(FigureZoomContext) ?? 1)
  const [width, height] = [Math.floor((size?.width || 400) / scale), (size?.height ?? 0) / scale]
  const lab = use(SharedLabViewsContext)
  const source = useMemo(() => ({ recording, protocol, length, lab }), [recording, protocol, length, lab])
  const lanes = useMemo(() => listSequenceLanes(source), [source])
  const headings = useHeadingsOfRun(opened, step === undefined && !isOnClock)
  const rows = useMemo(() => listSequenceRows(source, content, page, headings), [source, content, page, headings])
  const layout = useMemo(() => layOutSequenceDiagram(rows, lanes, { width, height }), [rows, lanes, width, height])
  const { write } = useNotation()
  const formatEnds = useCallback(
    ({ from, to }: LanesOfMessage) => write(`From ${formatNodeName(from)} to ${formatNodeName(to)}`),
    [write],
  )
  const describe = useCallback(
    (record: MessageRecord) => {
      const timing = describeMessageTiming(
        record,
        (at) => recording.step(at)?.time_us,
        (at) => formatStepNumber(recording, at),
      )
      return `${formatEnds(record)}, ${timing}`
    },
    [recording, formatEnds],
  )
  const tenseOf = ({ sentStep, endStep }: MessageRecord) => {
    if (step && sentStep <= step.from) return endStep > cursor ? 'future' : 'past'
    if (sentStep > cursor) return 'future'
    const isNow = step ? sentStep === messages[latest]?.sentStep : endStep > cursor || sentStep === cursor
    return isNow ? 'now' : 'past'
  }

  const diagram = useRef<HTMLDivElement>(null)
  const followed = layout.arrows.find(({ record }) => record === messages[latest]) ?? layout.arrows[0]
  useEffect(() => {
    const box = scroller.current
    if (box === null || followed === undefined) return
    const { label, bottom } = followed
    box.scrollTo({ left: label.x * scale - box.clientWidth / 2, top: bottom * scale - 0.6 * box.clientHeight })
  }, [scroller, followed, scale])

  const title = step ? formatTitleOfStep(opened, step) : 'Messages'
  const first = page * MESSAGES_PER_PAGE
  return (
    <section className={styles.panel} aria-label={title} data-messages={step ? 'step' : 'run'}>
      <header className={styles.head}>
        <h2>{title}</h2>
        {!step && (
          <span
            className={styles.time}
            title="Simulated time"
            translate="no"
          >{`t = ${formatShortSimulatedTime(opened.frame.now_us)}`}</span>
        )}
        <div className={styles.controls} data-control>
          {!step && !isOnClock && <PlaybackSpeedMenu />}
          <button
            type="button"
            disabled={layout.arrows.length === 0}
            onClick={() => diagram.current && void copyAsPicture(diagram.current, title)}
          >
            Copy as a picture
          </button>
          <button type="button" onClick={closeMessages}>
            Close
          </button>
        </div>
      </header>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long diagram scrolls, also with the keyboard */}
      <div ref={scroller} className={styles.scroller} tabIndex={0} role="group" aria-label="Sequence diagram">
        {layout.arrows.length === 0 && <p className={styles.empty}>This run has no messages.</p>}
        <SequenceDiagram ref={diagram} {...{ layout, scale, tenseOf, describe }} />
        <ul className="visually-hidden">
          {layout.arrows.map(({ record, text, from, to, status }) => (
            <li key={record.id} aria-current={tenseOf(record) === 'now' ? 'step' : undefined}>
              {`${text}. ${formatEnds({ from, to })}.${status === 'inFlight' ? ' Still in flight.' : ''}`}
            </li>
          ))}
        </ul>
      </div>
      <footer className={styles.foot}>
        {pageCount > 1 && (
          <div className={styles.controls}>
            <button type="button" disabled={page === 0} onClick={() => setChosen({ page: page - 1, cursor })}>
              Earlier
            </button>
            <span>{`${formatWithSeparators(first + 1)} to ${formatWithSeparators(Math.min(first + MESSAGES_PER_PAGE, messages.length))} of ${formatWithSeparators(messages.length)}`}</span>
            <button
              type="button"
              disabled={page === pageCount - 1}
              onClick={() => setChosen({ page: page + 1, cursor })}
            >
              Later
            </button>
          </div>
        )}
        {layout.arrows.some(({ status }) => status === 'inFlight') && (
          <p>{`Dashed: still in flight at the end of the ${step ? 'step' : 'run'}`}</p>
        )}
        {backgroundCount > 0 && (
          <p>{`Not shown: ${formatCountWithSeparators(backgroundCount, 'background message')}`}</p>
        )}
        {!isOnClock && !isStudying && (
          <div data-control>
            <StepDetailSwitch place="panel" />
          </div>
        )}
      </footer>
    </section>
  )
}

function closeMessages(): void {
  // The clicked button is about to be unmounted, so move the focus to the button that opens the panel again.
  const isStepOpen = useOpenedStep.getState() !== undefined
  document
    .querySelector<HTMLElement>(isStepOpen ? '[aria-label="Timeline"] [data-open-step]' : '[data-toggle="Messages"]')
    ?.focus()
  closeOpenedStep()
  usePreferences.setState({ showsMessages: false })
}
