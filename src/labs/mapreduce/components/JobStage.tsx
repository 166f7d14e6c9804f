import { useCallback, useMemo, useState } from 'react'
import { typedObjectKeys } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { plannedJobsOf } from '../../../protocols/mapreduce/chain/jobs.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useStage } from '../../../ui/stage/useStage.ts'
import { JobActionBar } from '../controls/JobActionBar.tsx'
import { buildMapReduceNodeMenu } from '../controls/nodeActions.ts'
import { useMapReduceToggles } from '../controls/useMapReduceToggles.ts'
import { ExecutionOverviewDiagram } from '../diagrams/ExecutionOverviewDiagram.tsx'
import { findDiagramArea } from '../diagrams/ScaledDiagram.tsx'
import { useMarkedJobKey } from '../follow-word/useFollowedWordEvents.ts'
import { jobDataKindOf } from '../layout/columnWidths.ts'
import { layOutJobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { hasTooManyTasksForBoxes, layOutJobFigure } from '../layout/jobLayout.ts'
import { chainPositionOfDisplayedJob, findJobOnMaster, lastStepOfDisplayedJob } from '../model/displayedJob.ts'
import { currentJobFocus, type JobFocus } from '../model/jobPhase.ts'
import { buildJobViewModel, countJobTasks, listNonWorkerNodes, listWorkerNames } from '../model/jobViewModel.ts'
import { formatChainedJobTitle } from '../text/chainText.ts'
import type { MapReduceRun } from '../typedRun.ts'
import { JobFigure } from './JobFigure.tsx'
import styles from './JobStage.module.css'
import { JobTable } from './JobTable.tsx'

/** A narrow stage shows only the open columns, so it has a button for each of these. */
const FOCUS_BUTTON_LABELS = { map: 'Map', shuffle: 'Shuffle', output: 'Output' } as const

/** Shows a job as columns, from the input splits to the output files. */
export function JobStage({ opened }: { opened: MapReduceRun }) {
  const { frame, scenario, recording, length } = opened
  const stage = useStage(useMapReduceToggles().toggles)
  const { size, zoom, selected, chosen: selectedByUser, toggles } = stage
  const hasNodes = toggles.nodes
  const { config } = scenario
  const { cursor } = frame
  const { maps, reducers } = useMemo(() => countJobTasks(frame, config), [frame, config])
  const isDetailed = !hasTooManyTasksForBoxes({ maps, reducers })
  const viewModel = useMemo(() => buildJobViewModel(frame, config, isDetailed), [frame, config, isDetailed])
  // The user's choice of the open columns lasts until the step changes.
  const [chosen, setChosen] = useState<{ cursor: number; focus: JobFocus }>()
  const chooseFocus = useCallback((focus: JobFocus) => setChosen({ cursor, focus }), [cursor])
  const focus = chosen?.cursor === cursor ? chosen.focus : toggles.shuffle ? 'shuffle' : currentJobFocus(viewModel)
  const jobs = useMemo(() => plannedJobsOf(config), [config])
  const isChain = jobs.length > 1
  const lastStep = lastStepOfDisplayedJob(recording, length, frame.cursor)
  const finalJob = useMemo(() => findJobOnMaster(recording.frame(lastStep)), [recording, lastStep])
  const content = jobDataKindOf(config)
  const hasCombiner = viewModel.shape.combiner
  const layout = useMemo(() => {
    // Each reducer's box is sized for the keys that it will have at the end, so the boxes do not move between steps.
    const keys = finalJob?.reduces.map(({ winner }) => winner?.report.inputGroups ?? 0)
    return size && layOutJobFigure(size, zoom, { maps, reducers, keys, content, hasCombiner, isChain, hasNodes }, focus)
  }, [size, zoom, maps, reducers, finalJob, content, hasCombiner, isChain, hasNodes, focus])
  const markedKey = useMarkedJobKey()
  const frameLayout = useMemo(
    () => layout && layOutJobFigureAtStep(frame, viewModel, layout, selectedByUser, markedKey),
    [frame, viewModel, layout, selectedByUser, markedKey],
  )
  // The location of a split explains where a task runs again.
  const showsHosts = hasNodes || (finalJob?.maps.some(({ attempts }) => attempts.length > 1) ?? false)
  const area = findDiagramArea(size)
  const diagram =
    area && toggles.overview && !toggles.shuffle ? <ExecutionOverviewDiagram opened={opened} area={area} /> : undefined
  return (
    <StageFigure
      stage={stage}
      figureClass={styles.figure}
      label={`${isChain ? `${formatChainedJobTitle(jobs, chainPositionOfDisplayedJob(frame))}. ` : ''}MapReduce job with ${formatCount(maps, 'map task')} and ${formatCount(reducers, 'reducer')}`}
      ids={[...listNonWorkerNodes(frame), ...listWorkerNames(frame)]}
      menuTitle={String}
      menuOf={(id) => buildMapReduceNodeMenu(String(id), frame)}
      staticShapes={
        diagram ??
        (frameLayout && (
          <JobFigure drawing={frameLayout} toggles={toggles} showsHosts={showsHosts} onFocus={chooseFocus} />
        ))
      }
      zoom={layout?.zoom}
      messages={diagram ? undefined : frameLayout?.messages}
      tableView={<JobTable model={viewModel} />}
      actions={<JobActionBar world={frame} selected={selected} />}
    >
      {layout?.scale === 'boxes' && reducers > 0 && !toggles.table && !diagram && (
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
