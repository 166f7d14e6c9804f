import { type MouseEvent, use, useCallback, useEffect, useMemo, useState } from 'react'
import { secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { typedObjectKeys } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { FinishedJobRun } from '../../../narration/mapreduce/story/jobSummary.ts'
import { createAddWorkerAction } from '../../../protocols/mapreduce/addWorker.ts'
import { plannedJobsOf } from '../../../protocols/mapreduce/chain/jobs.ts'
import { MAPREDUCE_MASTER } from '../../../protocols/mapreduce/state.ts'
import { keyStepsOfRun } from '../../../store/player/keySteps.ts'
import { selectStatesWithoutMessages } from '../../../store/player/mainMoves.ts'
import { finishedRunOf } from '../../../store/session/finishedRunOf.ts'
import { performAction } from '../../../store/session/performAction.ts'
import { mainView, useFollowedWord, useView } from '../../../store/view.ts'
import { useNodeOfCard } from '../../../ui/beliefs/beliefContext.ts'
import { HeartbeatDots } from '../../../ui/beliefs/HeartbeatDots.tsx'
import { TimeChart } from '../../../ui/diagram/TimeChart.tsx'
import { FigureAddButton } from '../../../ui/marks/FigureAddButton.tsx'
import { createActionMenuItem } from '../../../ui/stage/nodeMenu.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { NodeMenusInStackLayerContext } from '../../../ui/stage/stackLayerContext.ts'
import { useMainMoveSelector } from '../../../ui/stage/useMainMoveSelector.ts'
import { useScene } from '../../../ui/stage/useScene.ts'
import { useSceneInput } from '../../../ui/stage/useSceneInput.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { JobActionBar } from '../controls/JobActionBar.tsx'
import { buildMapReduceNodeMenu } from '../controls/nodeActions.ts'
import { opensOnMachines, useMapReduceToggles, useViewsOfJob } from '../controls/useMapReduceToggles.ts'
import { ExecutionOverviewDiagram } from '../diagrams/ExecutionOverviewDiagram.tsx'
import { useFollowedWordEvents, useNarrateFollowedWord } from '../follow-word/useFollowedWordEvents.ts'
import { MachinesFigure } from '../machines/MachinesFigure.tsx'
import { PlacementTable } from '../machines/PlacementTable.tsx'
import { chainPositionOfDisplayedJob } from '../model/displayedJob.ts'
import type { JobFocus } from '../model/jobPhase.ts'
import { listNonWorkerNodes, listWorkerNames } from '../model/jobViewModel.ts'
import { selectMovesOfAssignments, selectMovesOfJob } from '../model/mainMoves.ts'
import { createPlacementGestures, findAllowedJobGestures } from '../placing/jobGestures.ts'
import { buildJobScene } from '../scene.ts'
import { formatChainedJobTitle } from '../text/chainText.ts'
import type { MapReduceRun } from '../typedRun.ts'
import { WorkerRowsFigure } from '../worker-rows/WorkerRowsFigure.tsx'
import { JobFigure } from './JobFigure.tsx'
import styles from './JobStage.module.css'
import { JobTable } from './JobTable.tsx'

/** A narrow stage shows only the open columns, so it has a button for each of these. */
const FOCUS_BUTTON_LABELS = { map: 'Map', shuffle: 'Shuffle', output: 'Output' } as const

/** The columns move, and then their content fades in. This time covers both. */
const FOLD_DURATION_ms = 700

/** Returns true from a change of `focus` until the columns have settled. */
function useIsFolding(focus: JobFocus): boolean {
  const [settledFocus, setSettledFocus] = useState(focus)
  useEffect(() => {
    const timer = setTimeout(() => setSettledFocus(focus), FOLD_DURATION_ms)
    return () => clearTimeout(timer)
  }, [focus])
  return focus !== settledFocus
}

/** Shows a job as columns, from the input splits to the output files. */
export function JobStage({ opened }: { opened: MapReduceRun }) {
  const stage = useStage(useMapReduceToggles().toggles)
  const views = useViewsOfJob(opened)
  const input = useSceneInput(opened, stage)
  const { frame, config, selected, toggles } = input
  const { cursor } = frame
  const word = useFollowedWord()
  const follow = useView((view) => view.followWord)
  const wordEvents = useFollowedWordEvents()
  const isNarrated = wordEvents.some(({ step }) => step === opened.cursor)
  // The user's choice of the open columns lasts until the step changes.
  const [chosen, setChosen] = useState<{ cursor: number; focus: JobFocus }>()
  const chooseFocus = useCallback((focus: JobFocus) => setChosen({ cursor, focus }), [cursor])
  const chosenFocus = chosen?.cursor === cursor ? chosen.focus : undefined
  const { canAddWorker, movable } = findAllowedJobGestures(opened, input)
  const scene = useScene(stage, buildJobScene, input, {
    followed: word === undefined ? undefined : { word, isNarrated },
    chosenFocus,
    hasBeliefCard: useNodeOfCard() !== undefined,
    canAddWorker,
    movable,
    isPlacedByOthers: use(NodeMenusInStackLayerContext) !== undefined,
    finishedRun: input.isOutcome ? (finishedRunOf(opened) as FinishedJobRun) : undefined,
  })
  const { space, model, focus, columns, machines, rows, heartbeats, schedule, hasOverview, isMoving, isAboutKey } =
    scene
  const showsWords = columns?.layout.scale === 'boxes' && !stage.toggles.table
  useNarrateFollowedWord(showsWords ? wordEvents : [])
  // The moves are planned before the key step switches the view, so they must suit the view of their last step.
  useMainMoveSelector((steps, recording) => {
    const { show } = keyStepsOfRun(opened).find(({ step }) => step === steps.at(-1)?.index)?.definition ?? {}
    if (schedule || hasOverview) return selectStatesWithoutMessages(steps, recording)
    const endsOnMachines =
      show?.workers ?? mainView.getState().toggles.workers ?? opensOnMachines(opened.scenario, opened.source.builtIn)
    return (endsOnMachines ? selectMovesOfAssignments : selectMovesOfJob(opened, toggles))(steps, recording)
  })
  const isFolding = useIsFolding(focus)
  const followClickedWord = (event: MouseEvent) => {
    const clicked = (event.target as Element).closest<SVGElement>('[data-key]')?.dataset.key
    if (clicked === undefined) return
    event.stopPropagation()
    follow(clicked === word ? undefined : clicked)
  }
  const placement = createPlacementGestures(opened, scene, input.canBuild)
  const addWorker = createAddWorkerAction(frame)
  const addWorkerBox = (columns ?? rows ?? machines)?.addWorkerBox
  // A small stage and the diagrams have no space for the add button.
  const listClusterItems = (id: string) =>
    id === MAPREDUCE_MASTER && canAddWorker
      ? [{ ...createActionMenuItem('Add a worker', 'Start a worker with an empty disk', addWorker), isPrimary: true }]
      : []
  const jobs = useMemo(() => plannedJobsOf(config), [config])
  return (
    <StageFigure
      stage={stage}
      views={views}
      space={space}
      figureClass={`${styles.figure} ${isMoving ? styles.moving : ''} ${isFolding ? styles.folding : ''} ${columns?.markedKey !== undefined ? styles.withMarkedKey : ''} ${isAboutKey ? styles.aboutKey : ''}`}
      subject={isAboutKey && 'key'}
      label={`${jobs.length > 1 ? `${formatChainedJobTitle(jobs, chainPositionOfDisplayedJob(frame))}. ` : ''}MapReduce job with ${formatCount(model.maps.length, 'map task')} and ${formatCount(model.reduces.length, 'reducer')}`}
      ids={[...listNonWorkerNodes(frame), ...listWorkerNames(frame), ...placement.ids]}
      menuTitle={String}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(id) => [
        ...placement.menuOf(String(id)),
        ...buildMapReduceNodeMenu(String(id), frame),
        ...listClusterItems(String(id)),
      ]}
      getDragBehavior={placement.getDragBehavior}
      staticShapes={
        // biome-ignore lint/a11y/noStaticElementInteractions: the sidebar has a button for each word, and a search field
        <g onClick={followClickedWord}>
          {schedule && <TimeChart name="schedule" size={space} {...schedule} />}
          {hasOverview && <ExecutionOverviewDiagram job={model} box={space} />}
          {machines && <MachinesFigure scene={machines} />}
          {rows && <WorkerRowsFigure scene={rows} />}
          {columns && <JobFigure drawing={columns} toggles={toggles} onFocus={chooseFocus} />}
          {heartbeats && <HeartbeatDots routes={heartbeats} interval_us={secondsToMicroseconds(config.heartbeat_s)} />}
        </g>
      }
      messages={(columns ?? rows ?? machines)?.messages}
      tableView={machines ? <PlacementTable placements={machines.placements} /> : <JobTable model={model} />}
      actions={<JobActionBar world={frame} selected={selected} />}
    >
      {addWorkerBox && !stage.toggles.table && (
        <FigureAddButton
          box={addWorkerBox}
          label="Add a worker"
          text={addWorkerBox.width > addWorkerBox.height * 2 ? 'Worker' : undefined}
          onClick={() => performAction(addWorker)}
        />
      )}
      {showsWords && model.reduces.length > 0 && toggles.reducers && (
        <div className={styles.parts} role="group" aria-label="Phase to show">
          {typedObjectKeys(FOCUS_BUTTON_LABELS).map((name) => (
            <button
              key={name}
              type="button"
              aria-pressed={name === (focus === 'input' ? 'map' : focus)}
              onClick={() => chooseFocus(name)}
            >
              {FOCUS_BUTTON_LABELS[name]}
            </button>
          ))}
        </div>
      )}
    </StageFigure>
  )
}
