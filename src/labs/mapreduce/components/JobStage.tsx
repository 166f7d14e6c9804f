import { useMemo, useState } from 'react'
import { typedObjectKeys } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { plannedJobsOf } from '../../../protocols/mapreduce/chain/jobs.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useStage } from '../../../ui/stage/useStage.ts'
import { JobActionBar } from '../controls/JobActionBar.tsx'
import { buildMapReduceNodeMenu } from '../controls/nodeActions.ts'
import { useMapReduceToggles } from '../controls/useMapReduceToggles.ts'
import { ExecutionOverviewDiagram } from '../diagrams/ExecutionOverviewDiagram.tsx'
import { findDiagramArea } from '../diagrams/ScaledDiagram.tsx'
import { ShuffleDiagram } from '../diagrams/ShuffleDiagram.tsx'
import { useFollowedWordStatus } from '../follow-word/useFollowedWordEvents.ts'
import type { JobDataKind } from '../layout/columnWidths.ts'
import { layOutJobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { JOB_COLUMN_GROUP_TITLES, type JobColumnGroup, layOutJobFigure } from '../layout/jobLayout.ts'
import { findColumnGroupOfCurrentEvent } from '../layout/visibleSection.ts'
import { chainPositionOfDisplayedJob, findJobOnMaster, lastStepOfDisplayedJob } from '../model/displayedJob.ts'
import { buildJobViewModel, countJobTasks, listNonWorkerNodes, listWorkerNames } from '../model/jobViewModel.ts'
import { formatChainedJobTitle } from '../text/chainText.ts'
import type { MapReduceRun } from '../typedRun.ts'
import { JobFigure } from './JobFigure.tsx'
import styles from './JobStage.module.css'
import { JobTable } from './JobTable.tsx'

function contentKindOf({ job, input }: MapReduceConfig): JobDataKind {
  if (job !== 'wordcount') return 'custom'
  return input !== undefined && 'pairs' in input ? 'pairs' : 'words'
}

/** Shows a job as columns, from the input splits to the output files. */
export function JobStage({ opened }: { opened: MapReduceRun }) {
  const { frame, scenario, recording, length } = opened
  const stage = useStage(useMapReduceToggles().toggles)
  const { size, zoom, presenting, selected, chosen: selectedByUser, toggles } = stage
  const hasNodes = toggles.nodes
  const { config } = scenario
  // A narrow stage shows only one group of columns. The user's choice of group lasts until the step changes.
  const [chosen, setChosen] = useState<{ cursor: number; part: JobColumnGroup }>()

  const followed = useMemo(() => findColumnGroupOfCurrentEvent(frame), [frame])
  const { maps, reducers } = useMemo(() => countJobTasks(frame, config), [frame, config])
  const part = reducers === 0 ? 'map' : chosen?.cursor === frame.cursor ? chosen.part : followed
  const jobs = useMemo(() => plannedJobsOf(config), [config])
  const isChain = jobs.length > 1
  const lastStep = lastStepOfDisplayedJob(recording, length, frame.cursor)
  // Each reducer's box is sized for the number of keys that it will have at the end of the job, so the boxes do not
  // move between steps.
  const keys = useMemo(() => {
    const job = findJobOnMaster(recording.frame(lastStep))
    return job?.reduces.map(({ winner }) => winner?.report.inputGroups ?? 0)
  }, [recording, lastStep])
  const content = contentKindOf(config)
  const hasBackups = config.speculative
  const layout = useMemo(
    () =>
      size &&
      layOutJobFigure(size, zoom, { maps, reducers, keys, content, hasBackups, isChain }, part, {
        presenting,
        hasNodes,
      }),
    [size, zoom, maps, reducers, keys, content, hasBackups, isChain, part, presenting, hasNodes],
  )
  const viewModel = useMemo(
    () => layout && buildJobViewModel(frame, config, layout.scale !== 'tiles' || layout.usesTextRows),
    [frame, config, layout],
  )
  const word = useFollowedWordStatus()
  const frameLayout = useMemo(
    () => viewModel && layout && layOutJobFigureAtStep(frame, viewModel, layout, selectedByUser, word),
    [frame, viewModel, layout, selectedByUser, word],
  )
  const area = findDiagramArea(size, presenting)
  const Diagram = toggles.shuffle ? ShuffleDiagram : toggles.overview ? ExecutionOverviewDiagram : undefined
  const diagram = area && Diagram && <Diagram opened={opened} area={area} />
  return (
    <StageFigure
      stage={stage}
      figureClass={styles.figure}
      label={`${isChain ? `${formatChainedJobTitle(jobs, chainPositionOfDisplayedJob(frame))}. ` : ''}MapReduce job with ${formatCount(maps, 'map task')} and ${formatCount(reducers, 'reducer')}`}
      ids={[...listNonWorkerNodes(frame), ...listWorkerNames(frame)]}
      menuTitle={String}
      menuOf={(id) => buildMapReduceNodeMenu(String(id), frame)}
      staticShapes={diagram ?? (frameLayout && <JobFigure drawing={frameLayout} />)}
      messages={diagram ? undefined : frameLayout?.messages}
      tableView={viewModel && <JobTable model={viewModel} />}
      actions={<JobActionBar world={frame} selected={selected} />}
    >
      {layout?.part && reducers > 0 && !toggles.table && !diagram && (
        <div className={styles.parts} role="group" aria-label="Phase to show">
          {typedObjectKeys(JOB_COLUMN_GROUP_TITLES).map((name) => (
            <button
              key={name}
              type="button"
              aria-pressed={part === name}
              onClick={() => setChosen({ cursor: frame.cursor, part: name })}
            >
              {JOB_COLUMN_GROUP_TITLES[name]}
            </button>
          ))}
        </div>
      )}
    </StageFigure>
  )
}
