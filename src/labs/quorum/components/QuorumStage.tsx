import { useMemo } from 'react'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { useNodeOfCard } from '../../../ui/beliefs/beliefContext.ts'
import { LoadingBoundary } from '../../../ui/LoadingBoundary.tsx'
import { lazyComponent } from '../../../ui/lazyComponent.ts'
import { FigureHtmlBox } from '../../../ui/marks/FigureHtmlBox.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useOutcomeMoment } from '../../../ui/stage/useOutcomeMoment.ts'
import { useScene } from '../../../ui/stage/useScene.ts'
import { useSceneInput } from '../../../ui/stage/useSceneInput.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { buildQuorumNodeMenu } from '../actions/nodeActions.ts'
import { QuorumActionBar } from '../actions/QuorumActionBar.tsx'
import { buildQuorumRequestItems } from '../actions/requestActions.ts'
import { MerkleTrees } from '../merkle/MerkleTrees.tsx'
import { buildQuorumScene, type QuorumScene } from '../scene.ts'
import { QUORUM_TOGGLES } from '../toggles.ts'
import { type QuorumRun, useQuorumRun } from '../typedRun.ts'
import { PartitionDrawingOverlay } from './PartitionGesture.tsx'
import styles from './QuorumFigure.module.css'
import { QuorumFigure } from './QuorumFigure.tsx'
import { createReadQuorumDragBehavior, MOVE_READ_QUORUM_MENU_ITEM } from './readQuorumDrag.tsx'

const AckTimeline = lazyComponent(async () => (await import('./AckTimeline.tsx')).AckTimeline)
const QuorumTableView = lazyComponent(async () => (await import('./QuorumTableView.tsx')).QuorumTableView)

/** Shows the replicas of a key, with the write quorum coming from above and the read quorum from below. */
export function QuorumStage() {
  const opened = useQuorumRun()
  return opened && <Stage opened={opened} />
}

function Stage({ opened }: { opened: QuorumRun }) {
  const [frame, moment] = useOutcomeMoment(opened)
  const stage = useStage(QUORUM_TOGGLES)
  const commonInput = useSceneInput(opened, stage, frame)
  const hasBeliefCard = useNodeOfCard() !== undefined
  const input = useMemo(() => ({ ...commonInput, hasBeliefCard }), [commonInput, hasBeliefCard])
  const scene = useScene(stage, buildQuorumScene, input)
  const { shapes, shown, comparison, aside } = scene
  const { config, toggles } = input
  const ids = frame.addresses
  const placed = shapes.replicasOfKey
  const canReadAgain = shown.get !== undefined && isNodeUp(opened.frame, shown.get.client)
  const drag =
    scene.canMoveReadQuorum && canReadAgain && placed && !stage.toggles.table
      ? createReadQuorumDragBehavior(shown, placed, shapes.layout)
      : undefined
  return (
    <StageFigure
      stage={stage}
      space={scene.space}
      figureClass={input.keySteps && styles.keyStep}
      subject={scene.highlight}
      label={`Quorum system. Storage nodes: ${config.nodes.length}. Clients: ${ids.length - config.nodes.length}`}
      ids={ids}
      moment={moment}
      menuTitle={String}
      menuOf={(id) => [
        ...buildQuorumRequestItems(id as QuorumNodeName, opened.frame, opened.scenario),
        ...buildQuorumNodeMenu(id as QuorumNodeName, opened.frame, config),
        ...(drag && id === shown.get?.client ? [MOVE_READ_QUORUM_MENU_ITEM] : []),
      ]}
      getDragBehavior={(thing) => ('grip' in thing ? drag : undefined)}
      staticShapes={<QuorumFigure shapes={shapes} isReadQuorumDraggable={drag !== undefined} />}
      messages={scene.messages}
      tableView={
        <LoadingBoundary>
          <QuorumTableView {...{ frame, shown, config, placed, comparison }} />
        </LoadingBoundary>
      }
      overlay={
        <>
          {aside && <Aside {...aside} frame={frame} showsWait={toggles.results} />}
          <PartitionDrawingOverlay layout={shapes.layout} frame={frame} />
        </>
      }
      actions={<QuorumActionBar />}
    />
  )
}

/** The height of the captions above and below the Merkle trees. */
const TREES_CAPTION_HEIGHT = 46

type AsideProps = NonNullable<QuorumScene['aside']> & { frame: Frame; showsWait: boolean }

function Aside({ rect, fontSize, trees, timedOperation, anomaly, ...timeline }: AsideProps) {
  return (
    <FigureHtmlBox className={styles.aside} rect={rect} style={{ fontSize }}>
      {trees ? (
        <MerkleTrees shown={trees} width={rect.width} height={rect.height - TREES_CAPTION_HEIGHT} />
      ) : timedOperation !== undefined ? (
        <LoadingBoundary>
          <AckTimeline id={timedOperation} {...timeline} />
        </LoadingBoundary>
      ) : (
        anomaly && (
          <p data-trouble={anomaly.kind}>
            <b>{anomaly.label}:</b> {anomaly.why}
          </p>
        )
      )}
    </FigureHtmlBox>
  )
}
