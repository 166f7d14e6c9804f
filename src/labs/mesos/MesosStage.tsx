import { useEffect, useMemo, useState } from 'react'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { FinishedMesosRun } from '../../narration/mesos/story/tasks.ts'
import type { Point } from '../../scene/graphics/geometry.ts'
import { useLectureTask } from '../../store/presentedStop.ts'
import { finishedRunOf } from '../../store/session/finishedRunOf.ts'
import { useView } from '../../store/view.ts'
import { TimeChart } from '../../ui/diagram/TimeChart.tsx'
import { MessageMenu } from '../../ui/stage/MessageMenu.tsx'
import { PartitionOutlines } from '../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../ui/stage/StageFigure.tsx'
import { SummaryCardContainer } from '../../ui/stage/SummaryCardContainer.tsx'
import { useMainMoveSelector } from '../../ui/stage/useMainMoveSelector.ts'
import { useScene } from '../../ui/stage/useScene.ts'
import { useSceneInput } from '../../ui/stage/useSceneInput.ts'
import { useStage } from '../../ui/stage/useStage.ts'
import { findOfferAnsweredByDraft, openOfferAnswerEditor, useUnsentOfferAnswer } from './answer/draft.ts'
import { narrateSentOfferAnswers } from './answer/narration.ts'
import { OfferAnswerEditor } from './answer/OfferAnswerEditor.tsx'
import { AgentMapCanvas } from './components/agent-map/AgentMap.tsx'
import { MesosFigure } from './components/MesosFigure.tsx'
import { MesosTableView } from './components/MesosTableView.tsx'
import { MesosActionBar } from './MesosActionBar.tsx'
import { selectMovesOfCluster, selectMovesOfShareDiagram } from './model/mainMoves.ts'
import { findOffersAwaitingUser } from './model/openOffers.ts'
import { findUserControlledFramework, getMesosTogglesOfWorld } from './model/participants.ts'
import { getMesosNodeMenuItems } from './nodeActions.ts'
import { buildMesosScene, findMesosNodeAt } from './scene.ts'
import { type MesosFrame, type MesosRun, useMesosRun } from './typedRun.ts'

/** Shows the cluster. While the user answers an offer, shows the editor for that answer instead. */
export function MesosStage() {
  const opened = useMesosRun()
  const frame = opened?.frame
  const draft = useUnsentOfferAnswer().draft
  const answer = useMemo(() => frame && findOfferAnsweredByDraft(draft, frame), [draft, frame])
  const isWaitingForUser = frame !== undefined && findOffersAwaitingUser(frame).length > 0
  return (
    <>
      {frame && answer && draft ? (
        <OfferAnswerEditor world={frame} answer={answer} draft={draft} />
      ) : (
        opened && <ClusterStage opened={opened} />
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
function ClusterStage({ opened }: { opened: MesosRun }) {
  const { frame } = opened
  const stage = useStage(getMesosTogglesOfWorld(frame))
  useNarrationOfSentAnswers(frame)
  const [menu, setMenu] = useState<{ message: MessageId; at: Point }>()
  const input = useSceneInput(opened, stage)
  const needsSchedule = input.toggles.schedule && opened.recording.complete
  const finishedRun = needsSchedule ? (finishedRunOf(opened) as FinishedMesosRun) : undefined
  const scene = useScene(buildMesosScene, input, { finishedRun })
  const { space, box, layout, chart, map, agentNames, awaitedAnswer } = scene
  useMainMoveSelector(scene.diagram ? selectMovesOfShareDiagram : selectMovesOfCluster(layout.hasRows))
  return (
    <StageFigure
      stage={stage}
      views={['Cluster', ['Shares', 'drf']]}
      space={space}
      label={`Mesos cluster with ${agentNames.length} agents and ${layout.frameworks.size} frameworks`}
      ids={[...layout.frameworks.keys(), scene.master.name, ...layout.standbys.keys(), ...agentNames]}
      menuTitle={String}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(id) => getMesosNodeMenuItems(String(id), frame)}
      background={map && <AgentMapCanvas {...{ map, box, space }} />}
      nodeUnder={map && ((at) => findMesosNodeAt(scene, at))}
      staticShapes={
        chart ? (
          <TimeChart size={space} {...chart} />
        ) : (
          <MesosFigure
            scene={scene}
            onAnswer={awaitedAnswer && (() => openOfferAnswerEditor(awaitedAnswer))}
            onOpenMessage={(message, at) => setMenu({ message, at })}
          />
        )
      }
      messages={scene.messages}
      tableView={<MesosTableView world={frame} />}
      emptyText={agentNames.length === 0 ? 'The cluster has no agents. Add an agent to begin.' : undefined}
      actions={<MesosActionBar />}
    >
      {menu && <MessageMenu {...menu} onClose={() => setMenu(undefined)} />}
    </StageFigure>
  )
}
