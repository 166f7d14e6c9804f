import { useMemo, useRef, useState } from 'react'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { World } from '../../engine/kernel/world.ts'
import { mesosLeaderOf } from '../../protocols/mesos/leader.ts'
import type { FrameworkState, MesosState } from '../../protocols/mesos/state.ts'
import { frameFocus } from '../../scene/focus.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { StageFigure } from '../../ui/Figure.tsx'
import { useFigureZoom } from '../../ui/figureZoom.ts'
import { MessageMenu } from '../../ui/MessageMenu.tsx'
import { SummarySlot } from '../../ui/SummarySlot.tsx'
import { useLayerVisibility } from '../../ui/useLayers.ts'
import { useSelectedNode } from '../../ui/useSelectedNode.ts'
import { useElementSize } from '../../ui/useSize.ts'
import bar from './ActionBar.module.css'
import { ActionBar, AnswerButtons } from './ActionBar.tsx'
import { AgentCount, AgentFrames, AgentGround, nodeUnder } from './agents/onStage.tsx'
import { AnswerSheet } from './answer/AnswerSheet.tsx'
import { answeredBy, beginAnswer, useDraft } from './answer/draft.ts'
import { layOut } from './drawing/layout.ts'
import { mesosMarks } from './drawing/marks.ts'
import { MesosFigure } from './figure/MesosFigure.tsx'
import { TicketLayer } from './figure/TicketLayer.tsx'
import { LAYERS } from './layers.ts'
import { MesosTable } from './MesosTable.tsx'
import { nodeActions } from './nodeActions.ts'
import { openAnswers } from './picture/answers.ts'
import { castOf } from './picture/cast.ts'

/** The height reserved for the actions below the figure, in pixels. */
const ACTIONS = 68
/** The height reserved on a phone, where only the answer buttons are below the figure. */
const ANSWERS = 60
const NARROW = 560

/** Shows the cluster, or the answer sheet while the user answers an offer. */
export function MesosStage() {
  const frame = useSession((session) => session.opened?.frame)
  const draft = useDraft((answering) => answering.draft)
  const answer = useMemo(() => frame && answeredBy(draft, frame as World<MesosState>), [draft, frame])
  const isWaitingForUser = frame !== undefined && openAnswers(frame as World<MesosState>).length > 0
  return (
    <>
      {answer && draft ? (
        <AnswerSheet world={frame as World<MesosState>} answer={answer} draft={draft} />
      ) : (
        <ClusterStage />
      )}
      {/* A run that waits for an answer is not over, so its summary must not displace the goal. */}
      {isWaitingForUser && (
        <div hidden>
          <SummarySlot className={undefined} />
        </div>
      )}
    </>
  )
}

/**
 * Draws the frameworks at the top, the master in the middle, the agents at the bottom, and the messages between them.
 */
function ClusterStage() {
  const opened = useSession((session) => session.opened)
  const presenting = useView((view) => view.presenting)
  const selected = useSelectedNode()
  const chosen = useView((view) => view.selected)
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const zoom = useFigureZoom()
  const [menu, setMenu] = useState<{ message: MessageId; at: { x: number; y: number } }>()
  const frame = opened?.frame
  const layers = useLayerVisibility(LAYERS)
  const focus = useMemo(() => frame && frameFocus(frame), [frame])
  const layout = useMemo(() => {
    if (frame === undefined || size === undefined) return undefined
    const narrow = size.width < NARROW
    const cast = castOf(frame as World<MesosState>)
    // If any framework is manual, reserve space for the answer buttons at every step.
    const answers = cast.frameworks.some((name) => (frame.state(name) as FrameworkState).policy === 'manual')
    const below = narrow ? (answers ? ANSWERS : 8) : presenting ? 12 : ACTIONS
    return layOut(cast, size, narrow ? Math.min(0.9, zoom) : zoom, below)
  }, [frame, size, zoom, presenting])
  const marks = useMemo(
    () => frame && focus && layout && mesosMarks(frame, focus, layout, chosen, layers),
    [frame, focus, layout, chosen, layers],
  )
  if (frame === undefined || focus === undefined) return null

  const world = frame as World<MesosState>
  const { frameworks, agents } = castOf(world)
  const leader = mesosLeaderOf(world)
  const ids = [...frameworks, leader, ...agents.map(({ name }) => name)]
  const squares = layout?.map
  return (
    <StageFigure
      box={box}
      size={size}
      label={`Mesos cluster with ${agents.length} agents and ${frameworks.length} frameworks`}
      ids={ids}
      selected={selected}
      menuTitle={(id) => String(id)}
      menuOf={(id) => nodeActions(String(id), world)}
      background={squares && size && <AgentGround world={world} squares={squares} size={size} />}
      nodeUnder={squares && ((at) => nodeUnder(layout, squares, leader, at))}
      staticLayer={
        marks &&
        layout && (
          <g data-key-object="">
            <MesosFigure shapes={marks} layout={layout} />
            {squares && (
              <AgentCount world={world} squares={squares} zoom={layout.zoom} undrawn={marks.undrawnMessages} />
            )}
            {squares && <AgentFrames world={world} squares={squares} active={focus.nodes} selected={chosen} />}
            <TicketLayer
              tickets={marks.tickets}
              zoom={layout.zoom}
              onOpen={(message, at) => setMenu({ message, at })}
              onAnswer={(framework) => {
                const open = openAnswers(world).find((one) => one.framework === framework)
                if (open) beginAnswer(open)
              }}
            />
          </g>
        )
      }
      messages={marks?.messages ?? []}
      zoom={layout?.zoom ?? zoom}
      tableView={layers.table && <MesosTable world={world} />}
      emptyText={agents.length === 0 ? 'The cluster has no agents. Add an agent to begin.' : undefined}
      layers={LAYERS}
      actions={
        <ActionBar>
          <AnswerButtons world={world} />
        </ActionBar>
      }
    >
      {layout?.narrow && (
        <div className={`${bar.bar} ${bar.answers}`}>
          <AnswerButtons world={world} />
        </div>
      )}
      {menu && <MessageMenu {...menu} onClose={() => setMenu(undefined)} />}
    </StageFigure>
  )
}
