import { useMemo, useState } from 'react'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import { mesosLeaderOf } from '../../protocols/mesos/leader.ts'
import { namesOf } from '../../protocols/mesos/scenario/specs.ts'
import { getDisplayedStepDetails } from '../../scene/frameFocus.ts'
import type { Point } from '../../scene/graphics/geometry.ts'
import { STAGE_PHONE_BREAKPOINT_px } from '../../ui/stage/fitFigureIntoStage.ts'
import { MessageMenu } from '../../ui/stage/MessageMenu.tsx'
import { StageFigure } from '../../ui/stage/StageFigure.tsx'
import { SummaryCardContainer } from '../../ui/stage/SummaryCardContainer.tsx'
import { useStage } from '../../ui/stage/useStage.ts'
import { findOfferAnsweredByDraft, openOfferAnswerEditor, useUnsentOfferAnswer } from './answer/draft.ts'
import { OfferAnswerEditor } from './answer/OfferAnswerEditor.tsx'
import { AnimatedOfferCards } from './components/AnimatedOfferCards.tsx'
import {
  AgentMapCanvasLayer,
  AgentMapOutlines,
  AgentMapSummary,
  findMesosNodeAt,
} from './components/agent-map/stageContents.tsx'
import { MesosFigure } from './components/MesosFigure.tsx'
import { MesosTableView } from './components/MesosTableView.tsx'
import { buildMesosShapes } from './layout/shapes.ts'
import { layOutMesosStage } from './layout/stageLayout.ts'
import bar from './MesosActionBar.module.css'
import { MesosActionBar, OfferAnswerButtons } from './MesosActionBar.tsx'
import { findOffersAwaitingUser } from './model/openOffers.ts'
import { findUserControlledFramework, getMesosAgentsAndFrameworks } from './model/participants.ts'
import { getMesosNodeMenuItems } from './nodeActions.ts'
import { MESOS_TOGGLES } from './toggles.ts'
import { type MesosFrame, useMesosRun } from './typedRun.ts'

/** The height reserved for the actions below the figure, in pixels. */
const ACTION_BAR_HEIGHT = 68
/** The height reserved on a phone, where only the answer buttons are below the figure. */
const ANSWER_BAR_HEIGHT = 60

/** Shows the cluster. While the user answers an offer, shows the editor for that answer instead. */
export function MesosStage() {
  const frame = useMesosRun()?.frame
  const draft = useUnsentOfferAnswer().draft
  const answer = useMemo(() => frame && findOfferAnsweredByDraft(draft, frame), [draft, frame])
  const isWaitingForUser = frame !== undefined && findOffersAwaitingUser(frame).length > 0
  return (
    <>
      {frame && answer && draft ? (
        <OfferAnswerEditor world={frame} answer={answer} draft={draft} />
      ) : (
        frame && <ClusterStage frame={frame} />
      )}
      {/* A run that waits for the user's answer is not over yet. Put its summary card in a hidden container, so that the card does not take the place of the goal in the sidebar. */}
      {isWaitingForUser && (
        <div hidden>
          <SummaryCardContainer className={undefined} />
        </div>
      )}
    </>
  )
}

/**
 * Draws the frameworks at the top, the master in the middle, the agents at the bottom, and the messages between them.
 */
function ClusterStage({ frame }: { frame: MesosFrame }) {
  const stage = useStage(MESOS_TOGGLES)
  const { size, zoom, presenting, chosen, toggles } = stage
  const [menu, setMenu] = useState<{ message: MessageId; at: Point }>()
  const focus = useMemo(() => getDisplayedStepDetails(frame), [frame])
  const layout = useMemo(() => {
    if (size === undefined) return undefined
    const narrow = size.width < STAGE_PHONE_BREAKPOINT_px

    // If the user answers a framework's offers, always reserve space for the buttons, so that the figure does not move.
    const hasManualFrameworks = findUserControlledFramework(frame) !== undefined
    const bottomSpace = narrow ? (hasManualFrameworks ? ANSWER_BAR_HEIGHT : 8) : presenting ? 12 : ACTION_BAR_HEIGHT
    return layOutMesosStage(getMesosAgentsAndFrameworks(frame), size, narrow ? Math.min(0.9, zoom) : zoom, bottomSpace)
  }, [frame, size, zoom, presenting])
  const shapes = useMemo(
    () => layout && buildMesosShapes(frame, focus, layout, chosen, toggles),
    [frame, focus, layout, chosen, toggles],
  )

  const { frameworks, agents } = getMesosAgentsAndFrameworks(frame)
  const leader = mesosLeaderOf(frame)
  const ids = [...frameworks, leader, ...namesOf(agents)]
  const squares = layout?.map
  return (
    <StageFigure
      stage={stage}
      label={`Mesos cluster with ${agents.length} agents and ${frameworks.length} frameworks`}
      ids={ids}
      menuTitle={String}
      menuOf={(id) => getMesosNodeMenuItems(String(id), frame)}
      background={squares && size && <AgentMapCanvasLayer world={frame} squares={squares} size={size} />}
      nodeUnder={squares && ((at) => findMesosNodeAt(layout, squares, leader, at))}
      staticShapes={
        shapes &&
        layout && (
          <g data-key-object="">
            <MesosFigure shapes={shapes} layout={layout} />
            {squares && (
              <AgentMapSummary world={frame} squares={squares} zoom={layout.zoom} undrawn={shapes.undrawnMessages} />
            )}
            {squares && <AgentMapOutlines world={frame} squares={squares} active={focus.nodes} selected={chosen} />}
            <AnimatedOfferCards
              tickets={shapes.tickets}
              zoom={layout.zoom}
              onOpen={(message, at) => setMenu({ message, at })}
              onAnswer={(framework) => {
                const open = findOffersAwaitingUser(frame).find((item) => item.framework === framework)
                if (open) openOfferAnswerEditor(open)
              }}
            />
          </g>
        )
      }
      messages={shapes?.messages}
      zoom={layout?.zoom}
      tableView={<MesosTableView world={frame} />}
      emptyText={agents.length === 0 ? 'The cluster has no agents. Add an agent to begin.' : undefined}
      actions={
        <MesosActionBar>
          <OfferAnswerButtons world={frame} />
        </MesosActionBar>
      }
    >
      {layout?.narrow && (
        <div className={`${bar.bar} ${bar.answers}`}>
          <OfferAnswerButtons world={frame} />
        </div>
      )}
      {menu && <MessageMenu {...menu} onClose={() => setMenu(undefined)} />}
    </StageFigure>
  )
}
