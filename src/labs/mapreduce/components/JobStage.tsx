import { useCallback, useEffect, useMemo, useState } from 'react'
import { typedObjectKeys } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { FinishedJobRun } from '../../../narration/mapreduce/story/jobSummary.ts'
import { stripHeadlineMarkup } from '../../../narration/story/keyStepClaims.ts'
import { plannedJobsOf } from '../../../protocols/mapreduce/chain/jobs.ts'
import { findDisplayedKeyStep } from '../../../store/player/keyStepDisplay.ts'
import { currentConclusion } from '../../../store/player/keySteps.ts'
import { selectStatesWithoutMessages } from '../../../store/player/mainMoves.ts'
import { useSteppingMode, useTargetKeyStep } from '../../../store/player/player.ts'
import { useCurrentLectureStopStore, useLectureTask } from '../../../store/presentedStop.ts'
import { finishedRunOf } from '../../../store/session/finishedRunOf.ts'
import { TimeChart } from '../../../ui/diagram/TimeChart.tsx'
import { STAGE_PHONE_BREAKPOINT_px } from '../../../ui/stage/fitFigureIntoStage.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useMainMoveSelector } from '../../../ui/stage/useMainMoveSelector.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { JobActionBar } from '../controls/JobActionBar.tsx'
import { buildMapReduceNodeMenu } from '../controls/nodeActions.ts'
import { useMapReduceToggles } from '../controls/useMapReduceToggles.ts'
import { ExecutionOverviewDiagram } from '../diagrams/ExecutionOverviewDiagram.tsx'
import { buildOutcomeScheduleChart } from '../diagrams/outcomeScheduleChart.ts'
import { findDiagramArea } from '../diagrams/ScaledDiagram.tsx'
import { buildTaskScheduleChart } from '../diagrams/taskScheduleChart.ts'
import { useMarkedJobKey } from '../follow-word/useFollowedWordEvents.ts'
import { layOutJobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { hasTooManyTasksForBoxes } from '../layout/jobLayout.ts'
import { chainPositionOfDisplayedJob, findJobOnMaster } from '../model/displayedJob.ts'
import { findSubjectsOfHeadline, findSubjectsOfKeyStep } from '../model/headlineSubjects.ts'
import { currentJobFocus, currentJobPhase, type JobFocus, phaseOfMapStep } from '../model/jobPhase.ts'
import { buildJobViewModel, countJobTasks, listNonWorkerNodes, listWorkerNames } from '../model/jobViewModel.ts'
import { selectMovesOfJob } from '../model/mainMoves.ts'
import { formatChainedJobTitle } from '../text/chainText.ts'
import type { MapReduceRun } from '../typedRun.ts'
import { JobFigure } from './JobFigure.tsx'
import styles from './JobStage.module.css'
import { JobTable } from './JobTable.tsx'
import { useJobLayout } from './useJobLayout.ts'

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
  const { frame, scenario, recording } = opened
  const stage = useStage(useMapReduceToggles().toggles)
  const { size, selected, chosen: selectedByUser, toggles } = stage

  const { config } = scenario
  const { cursor } = frame
  const { maps, reducers } = useMemo(() => countJobTasks(frame, config), [frame, config])
  const isDetailed = !hasTooManyTasksForBoxes({ maps, reducers })
  const viewModel = useMemo(() => buildJobViewModel(frame, config, isDetailed), [frame, config, isDetailed])
  // On the way to a key step, the columns and highlights already match its headline, so that only the data moves.
  const targetKeyStep = useTargetKeyStep()
  const keyStep = findDisplayedKeyStep(opened, { steppingMode: useSteppingMode(), targetKeyStep })
  const destination = targetKeyStep === undefined ? undefined : keyStep?.step
  const target = useMemo(() => {
    const end = destination === undefined ? undefined : recording.frame(destination)
    return end && { last: end.last, viewModel: buildJobViewModel(end, config, false) }
  }, [recording, destination, config])
  const { last } = target ?? frame
  // A key step about a re-executed map task needs the map columns, although the reducers have already started.
  const mapPhase = keyStep?.isDerived && viewModel.reduces.length > 0 ? phaseOfMapStep(last) : undefined
  const phase = mapPhase ?? currentJobPhase(target?.viewModel ?? viewModel, last)
  // A task keeps its headline after a change of the settings, although the changed run has other key steps.
  const taskHeadline = useLectureTask()?.claim
  const subjects = useMemo(
    () =>
      taskHeadline
        ? findSubjectsOfHeadline(stripHeadlineMarkup(taskHeadline))
        : keyStep && findSubjectsOfKeyStep(keyStep),
    [taskHeadline, keyStep],
  )
  const marked = useMarkedJobKey(subjects?.key)
  // The user's choice of the open columns lasts until the step changes.
  const [chosen, setChosen] = useState<{ cursor: number; focus: JobFocus }>()
  const chooseFocus = useCallback((focus: JobFocus) => setChosen({ cursor, focus }), [cursor])
  // The target's view model has no texts, which the focus needs to find the split boundaries.
  const jobFocus = currentJobFocus({ ...(target?.viewModel ?? viewModel), splits: viewModel.splits })
  // On a phone, only the shuffle's columns include the reducers and their barrier.
  const isBarrierHidden = subjects?.hasBarrier && jobFocus === 'map' && (size?.width ?? 0) < STAGE_PHONE_BREAKPOINT_px
  const defaultFocus =
    toggles.shuffle || isBarrierHidden ? 'shuffle' : mapPhase && jobFocus !== 'input' ? 'map' : jobFocus
  const focus = chosen?.cursor === cursor ? chosen.focus : defaultFocus
  const isFolding = useIsFolding(focus)
  const jobs = useMemo(() => plannedJobsOf(config), [config])
  const isChain = jobs.length > 1
  const layout = useJobLayout(opened, viewModel, stage, focus)
  const frameLayout = useMemo(() => {
    // The sentence about a followed word replaces the headline.
    const emphasis = { marked, phase, subjects: marked?.isNarrated ? undefined : subjects }
    return layout && layOutJobFigureAtStep(frame, viewModel, layout, selectedByUser, emphasis)
  }, [frame, viewModel, layout, selectedByUser, marked, phase, subjects])
  // A barrier that opens during the animation would only flash.
  const skipsBarrier = !subjects?.hasBarrier && target?.viewModel.maps.every(({ status }) => status === 'done')
  const isAboutKey = marked !== undefined && (marked.isNarrated || Boolean(subjects?.key))
  // A chapter's task compares runs on one scale, and its questions are about the disks.
  const hasFixedView = useCurrentLectureStopStore((stop) => stop.isStudying || stop.hasActivity)
  const isOutcome = !hasFixedView && currentConclusion(opened) !== undefined && !findJobOnMaster(opened.frame)?.chain
  const area = findDiagramArea(size)
  const overview =
    area && toggles.overview && !toggles.shuffle ? <ExecutionOverviewDiagram opened={opened} area={area} /> : undefined
  const diagram =
    size && toggles.schedule && !(marked && (marked.isNarrated || isOutcome)) ? (
      <TimeChart
        name="schedule"
        size={size}
        {...(isOutcome
          ? buildOutcomeScheduleChart(finishedRunOf(opened) as FinishedJobRun, size.width)
          : buildTaskScheduleChart(opened, size.width))}
      />
    ) : (
      overview
    )
  useMainMoveSelector(diagram ? selectStatesWithoutMessages : selectMovesOfJob(opened, toggles))
  return (
    <StageFigure
      stage={stage}
      figureClass={`${styles.figure} ${target ? styles.moving : ''} ${isFolding ? styles.folding : ''} ${skipsBarrier ? styles.withoutBarrier : ''} ${marked ? styles.withMarkedKey : ''} ${isAboutKey ? styles.aboutKey : ''}`}
      subject={isAboutKey && 'key'}
      label={`${isChain ? `${formatChainedJobTitle(jobs, chainPositionOfDisplayedJob(frame))}. ` : ''}MapReduce job with ${formatCount(maps, 'map task')} and ${formatCount(reducers, 'reducer')}`}
      ids={[...listNonWorkerNodes(frame), ...listWorkerNames(frame)]}
      menuTitle={String}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(id) => buildMapReduceNodeMenu(String(id), frame)}
      staticShapes={
        diagram ?? (frameLayout && <JobFigure drawing={frameLayout} toggles={toggles} onFocus={chooseFocus} />)
      }
      zoom={layout?.zoom}
      messages={diagram ? undefined : frameLayout?.messages}
      tableView={<JobTable model={viewModel} />}
      actions={<JobActionBar world={frame} selected={selected} />}
    >
      {layout?.scale === 'boxes' && reducers > 0 && toggles.reducers && !toggles.table && !diagram && (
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
