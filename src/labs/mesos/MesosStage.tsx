import { useEffect, useState } from 'react'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import { findByName } from '../../engine/text/collections.ts'
import type { FinishedMesosRun } from '../../narration/mesos/story/tasks.ts'
import type { Point } from '../../scene/graphics/geometry.ts'
import { useLectureTask } from '../../store/presentedStop.ts'
import { finishedRunOf } from '../../store/session/finishedRunOf.ts'
import { useNodeOfCard } from '../../ui/beliefs/beliefContext.ts'
import { TimeChart } from '../../ui/diagram/TimeChart.tsx'
import { MessageMenu } from '../../ui/stage/MessageMenu.tsx'
import { PartitionOutlines } from '../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../ui/stage/StageFigure.tsx'
import { SummaryCardContainer } from '../../ui/stage/SummaryCardContainer.tsx'
import { useMainMoveSelector } from '../../ui/stage/useMainMoveSelector.ts'
import { useScene } from '../../ui/stage/useScene.ts'
import { useSceneInput } from '../../ui/stage/useSceneInput.ts'
import { useStage } from '../../ui/stage/useStage.ts'
import { discardOfferAnswer, useUnsentOfferAnswer } from './answer/draftStore.ts'
import { createTaskDragBehavior } from './answer/taskDragBehavior.tsx'
import { useAnswerNarration } from './answer/useAnswerNarration.ts'
import { AgentMapCanvas } from './components/agent-map/AgentMap.tsx'
import { MesosAddButtons } from './components/MesosAddButtons.tsx'
import { MesosFigure } from './components/MesosFigure.tsx'
import { OpenSizePopupContext, type ResizeTarget } from './components/MesosHandles.tsx'
import { MesosTableView } from './components/MesosTableView.tsx'
import { OfferCards } from './components/OfferCards.tsx'
import { SizePopup } from './components/SizePopup.tsx'
import { MesosActionBar } from './MesosActionBar.tsx'
import { selectMovesOfCluster, selectMovesOfShareDiagram } from './model/mainMoves.ts'
import { findOffersAwaitingUser } from './model/openOffers.ts'
import { getMesosTogglesOfWorld } from './model/participants.ts'
import { getMesosNodeMenuItems } from './nodeActions.ts'
import { buildMesosScene, findMesosNodeAt } from './scene.ts'
import { type MesosRun, useMesosRun } from './typedRun.ts'

/** The buttons for a size open below this much of a card. */
const TITLE_HEIGHT = 28

export function MesosStage() {
  const opened = useMesosRun()
  if (opened === undefined) return null
  return (
    <>
      <ClusterStage opened={opened} />
      {/* A run that waits for the user's answer is not over yet. Put its summary card in a hidden container, so that the card does not take the place of the goal in the sidebar. */}
      {findOffersAwaitingUser(opened.frame).length > 0 && (
        <div hidden>
          <SummaryCardContainer className={undefined} />
        </div>
      )}
    </>
  )
}

/** Draws the agents, the master, the frameworks, and the messages between them. */
function ClusterStage({ opened }: { opened: MesosRun }) {
  const { frame, scenario, tree, branch } = opened
  const stage = useStage(getMesosTogglesOfWorld(frame))
  const draft = useUnsentOfferAnswer((state) => state.draft)
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run has other offers with the same IDs
  useEffect(() => discardOfferAnswer, [tree, branch])
  useAnswerNarration(frame, draft)
  const [resized, setResized] = useState<ResizeTarget>()
  const [menu, setMenu] = useState<{ message: MessageId; at: Point }>()
  const input = useSceneInput(opened, stage)
  const needsSchedule = input.toggles.schedule && opened.recording.complete
  const finishedRun = needsSchedule ? (finishedRunOf(opened) as FinishedMesosRun) : undefined
  const { canEdit, canBuild, textScale } = input
  const task = useLectureTask()
  // A task or a challenge is about its own cluster.
  const canAdd = canEdit && task === undefined && scenario.goal === undefined
  const canPlaceTasks = canEdit && ((task?.task ?? scenario).allowed?.some((move) => move.do === 'accept') ?? true)
  const nodeOfCard = useNodeOfCard()
  const scene = useScene(stage, buildMesosScene, input, { finishedRun, draft, canPlaceTasks, canAdd, nodeOfCard })
  const { space, box, layout, chart, map, agentNames } = scene
  const addButtons = stage.size && !stage.toggles.table ? scene.addButtons : undefined
  const menuOf = (node: string) => {
    const card = layout.frameworks.get(node) ?? findByName(layout.agents, node)?.box ?? layout.agentArea
    const onResize = (tasks?: readonly string[]) =>
      setResized({ node, box: { ...card, height: TITLE_HEIGHT }, ...(tasks && { tasks }) })
    return getMesosNodeMenuItems(node, frame, { canBuild, canPlaceTasks, onResize: canAdd ? onResize : undefined })
  }
  const openMessage = (message: MessageId, at: Point) => setMenu({ message, at })
  const closeSizePopup = () => {
    setResized(undefined)
    stage.box.current?.focus({ preventScroll: true })
  }
  // The popup lies outside an agent's card, so that the user sees the cells change.
  const resizedAgent = resized && findByName(layout.agents, resized.node)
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
      menuOf={(id) => menuOf(String(id))}
      getDragBehavior={(item) => createTaskDragBehavior(item, { frame, scene, draft, canBuild })}
      background={map && <AgentMapCanvas {...{ map, box, space }} />}
      nodeUnder={map && ((at) => findMesosNodeAt(scene, at))}
      staticShapes={
        chart ? (
          <TimeChart size={space} {...chart} />
        ) : (
          <OpenSizePopupContext value={canAdd ? setResized : undefined}>
            <MesosFigure scene={scene} onOpenMessage={openMessage} />
          </OpenSizePopupContext>
        )
      }
      movingShapes={<OfferCards scene={scene} onOpenMessage={openMessage} />}
      messages={scene.messages}
      tableView={<MesosTableView world={frame} />}
      emptyText={agentNames.length === 0 ? 'The cluster has no agents. Add an agent to begin.' : undefined}
      actions={<MesosActionBar hasAddButtons={canAdd && addButtons?.agent === undefined} />}
    >
      {addButtons && <MesosAddButtons boxes={addButtons} world={frame} canBuild={canBuild} />}
      {resized && canAdd && (
        <SizePopup
          target={{ ...resized, box: resizedAgent?.box ?? resized.box }}
          side={resizedAgent && layout.isWide ? 'right' : 'bottom'}
          {...{ opened, textScale }}
          onClose={closeSizePopup}
        />
      )}
      {menu && <MessageMenu {...menu} onClose={() => setMenu(undefined)} />}
    </StageFigure>
  )
}
