import { useEffect, useMemo, useState } from 'react'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import { namesOfItems } from '../../engine/text/collections.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import type { FinishedMesosRun } from '../../narration/mesos/story/tasks.ts'
import { mesosLeaderOf } from '../../protocols/mesos/leader.ts'
import type { Point } from '../../scene/graphics/geometry.ts'
import { findDisplayedKeyStep } from '../../store/player/keyStepDisplay.ts'
import { useSteppingMode, useTargetKeyStep } from '../../store/player/player.ts'
import { useLectureTask } from '../../store/presentedStop.ts'
import { finishedRunOf } from '../../store/session/finishedRunOf.ts'
import { useView } from '../../store/view.ts'
import { TimeChart } from '../../ui/diagram/TimeChart.tsx'
import { MessageMenu } from '../../ui/stage/MessageMenu.tsx'
import { PartitionOutlines } from '../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../ui/stage/StageFigure.tsx'
import { SummaryCardContainer } from '../../ui/stage/SummaryCardContainer.tsx'
import { useMainMoveSelector } from '../../ui/stage/useMainMoveSelector.ts'
import { useStage } from '../../ui/stage/useStage.ts'
import { findOfferAnsweredByDraft, openOfferAnswerEditor, useUnsentOfferAnswer } from './answer/draft.ts'
import { narrateSentOfferAnswers } from './answer/narration.ts'
import { OfferAnswerEditor } from './answer/OfferAnswerEditor.tsx'
import { buildAgentMapCells } from './components/agent-map/cells.ts'
import { AgentMapCanvasLayer, AgentMapOutlines, findMesosNodeAt } from './components/agent-map/stageContents.tsx'
import { summarizeAgentUsage } from './components/agent-map/summary.ts'
import { MesosFigure } from './components/MesosFigure.tsx'
import { MesosTableView } from './components/MesosTableView.tsx'
import { OfferTimeChart } from './components/OfferTimeChart.tsx'
import { buildMesosRunSchedule } from './layout/runSchedule.ts'
import { buildMesosShapes } from './layout/shapes.ts'
import { layOutMesosStage } from './layout/stageLayout.ts'

import { MesosActionBar } from './MesosActionBar.tsx'
import { selectMovesOfCluster, selectMovesOfShareDiagram } from './model/mainMoves.ts'
import { findOffersAwaitingUser } from './model/openOffers.ts'
import {
  findUserControlledFramework,
  getMesosAgentsAndFrameworks,
  getMesosTogglesOfWorld,
} from './model/participants.ts'
import { getMesosStepFocus } from './model/stepFocus.ts'
import { getMesosNodeMenuItems } from './nodeActions.ts'

import { type MesosFrame, useMesosRun } from './typedRun.ts'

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

/** In a task, the result of the student's answer replaces the headline, which would otherwise repeat the task. */
function useNarrationOfSentAnswers(frame: MesosFrame): void {
  const isTask = useLectureTask() !== undefined
  const overrideNarration = useView((view) => view.overrideNarration)
  useEffect(() => {
    const framework = isTask && findUserControlledFramework(frame)
    if (!framework) return
    overrideNarration(narrateSentOfferAnswers(frame, framework))
    return () => overrideNarration(undefined)
  }, [frame, isTask, overrideNarration])
}

/** Draws the agents, the master, the frameworks, and the messages between them. */
function ClusterStage({ frame }: { frame: MesosFrame }) {
  const stage = useStage(getMesosTogglesOfWorld(frame))
  useNarrationOfSentAnswers(frame)
  const { size, zoom, chosen, toggles } = stage
  const [menu, setMenu] = useState<{ message: MessageId; at: Point }>()
  const opened = useMesosRun()
  const steppingMode = useSteppingMode()
  // A key step with `in_flight` may show the frame before its own step.
  const isRewound = frame.featuredMessages?.some((id) => id === frame.next?.messageId && !frame.last?.sent.includes(id))
  const targetKeyStep = useTargetKeyStep() ?? (isRewound ? frame.cursor + 1 : undefined)
  const keyStep = opened && findDisplayedKeyStep(opened, { steppingMode, targetKeyStep })
  const focus = useMemo(() => getMesosStepFocus(frame, keyStep, toggles.messages), [frame, keyStep, toggles.messages])
  // As a layer of the stack, the figure shows another recording than that of the open run.
  const run = opened?.recording === frame.recording ? opened : undefined
  const layout = useMemo(() => {
    const tasksAtEnd = run && getMesosAgentsAndFrameworks(run.recording.frame(run.length)).tasks
    return size && layOutMesosStage({ ...getMesosAgentsAndFrameworks(frame), tasksAtEnd }, size, zoom)
  }, [frame, run, size, zoom])
  const shapes = useMemo(
    () => layout && buildMesosShapes(frame, focus, layout, chosen, toggles),
    [frame, focus, layout, chosen, toggles],
  )

  useMainMoveSelector(shapes?.diagram ? selectMovesOfShareDiagram : selectMovesOfCluster(layout?.hasRows ?? true))

  const { frameworks, agents, standbys } = getMesosAgentsAndFrameworks(frame)
  const leader = mesosLeaderOf(frame)
  const ids = [...frameworks, leader, ...standbys, ...namesOfItems(agents)]
  const schedule =
    toggles.schedule &&
    run?.recording.complete &&
    size &&
    buildMesosRunSchedule(finishedRunOf(run) as FinishedMesosRun, frame, size.height)
  const chart =
    opened && size && toggles.times ? (
      <OfferTimeChart
        opened={opened}
        size={size}
        showsOffers={toggles.offers}
        showsTasks={toggles.tasks}
        showsFiles={toggles.files}
        showsUtilization={toggles.utilization}
      />
    ) : schedule && size ? (
      <TimeChart name="schedule" size={size} {...schedule} />
    ) : undefined
  const squares = chart || shapes?.diagram ? undefined : layout?.map
  const usage = layout?.hasRows === false && summarizeAgentUsage(buildAgentMapCells(frame, namesOfItems(agents)))
  const undrawn = shapes?.undrawnMessages
    ? ` · ${formatCountWithSeparators(shapes.undrawnMessages, 'message')} in flight`
    : ''
  const awaited = shapes?.awaitedAnswer
  return (
    <StageFigure
      stage={stage}
      label={`Mesos cluster with ${agents.length} agents and ${frameworks.length} frameworks`}
      ids={ids}
      menuTitle={String}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(id) => getMesosNodeMenuItems(String(id), frame)}
      background={squares && size && <AgentMapCanvasLayer world={frame} squares={squares} size={size} />}
      nodeUnder={layout && squares && ((at) => findMesosNodeAt(layout, squares, leader, at))}
      staticShapes={
        chart ??
        (shapes && layout && (
          <g data-key-object="">
            <g transform={`scale(${layout.zoom})`}>
              <MesosFigure
                shapes={shapes}
                layout={layout}
                agentSummary={usage ? [usage + undrawn, usage] : undefined}
                onAnswer={awaited && (() => openOfferAnswerEditor(awaited))}
                onOpenMessage={(message, at) => setMenu({ message, at })}
              />
            </g>
            {squares && <AgentMapOutlines world={frame} squares={squares} active={focus.nodes} selected={chosen} />}
          </g>
        ))
      }
      messages={chart ? undefined : shapes?.messages}
      zoom={layout?.zoom}
      tableView={<MesosTableView world={frame} />}
      emptyText={agents.length === 0 ? 'The cluster has no agents. Add an agent to begin.' : undefined}
      actions={<MesosActionBar />}
    >
      {menu && <MessageMenu {...menu} onClose={() => setMenu(undefined)} />}
    </StageFigure>
  )
}
