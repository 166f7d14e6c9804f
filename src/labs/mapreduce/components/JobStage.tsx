import { useMemo, useState } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { jobsOf } from '../../../protocols/mapreduce/chain/jobs.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import {
  MAPREDUCE_CLIENT,
  MAPREDUCE_MASTER,
  type MapReduceState,
  NAMENODE,
} from '../../../protocols/mapreduce/state.ts'
import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useStage } from '../../../ui/stage/useStage.ts'
import { JobActionBar } from '../controls/JobActionBar.tsx'
import { mapReduceNodeActions } from '../controls/nodeActions.ts'
import { useMapReduceToggles } from '../controls/useMapReduceToggles.ts'
import { JobDiagram } from '../diagrams/JobDiagram.tsx'
import { findDiagramArea } from '../diagrams/ScaledDiagram.tsx'
import { useFollowedWord } from '../follow-word/useFollowedWordEvents.ts'
import type { JobContentKind } from '../layout/columnWidths.ts'
import { layOutJobFigureAtStep } from '../layout/jobFrameLayout.ts'
import { JOB_STAGE_NARROW_BREAKPOINT_PX, type JobColumnGroup, layOutJob } from '../layout/jobLayout.ts'
import { findColumnGroupOfCurrentEvent } from '../layout/visibleSection.ts'
import {
  findJobOnMaster,
  lastStepOfDisplayedJob,
  positionOfDisplayedJob,
  shapeOfDisplayedJob,
} from '../model/displayedJob.ts'
import { buildJobViewModel, countJobTasks, listWorkerNames } from '../model/jobViewModel.ts'
import { formatChainedJobTitle } from '../text/chainText.ts'
import type { MapReduceRun } from '../typedRun.ts'
import { JobFigure } from './JobFigure.tsx'
import styles from './JobStage.module.css'
import { JobTable } from './JobTable.tsx'

const SECTION_BUTTONS = [
  { part: 'map', label: 'Map' },
  { part: 'shuffle', label: 'Shuffle' },
  { part: 'output', label: 'Output' },
] as const

function contentKindOf({ job, input }: MapReduceConfig): JobContentKind {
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

  const focus = useMemo(() => getDisplayedStepDetails(frame), [frame])
  const followed = useMemo(() => findColumnGroupOfCurrentEvent(frame), [frame])
  const { maps, reducers } = useMemo(() => countJobTasks(frame, config), [frame, config])
  const part = reducers === 0 ? 'map' : chosen?.cursor === frame.cursor ? chosen.part : followed
  const jobs = useMemo(() => jobsOf(config), [config])
  const isChain = jobs.length > 1
  const lastStep = lastStepOfDisplayedJob(recording, length, frame.cursor)
  // The number of keys that each reducer has at the end of the job. With it, each reducer's box gets its final height
  // from the start, so that nothing moves.
  const keys = useMemo(() => {
    const job = findJobOnMaster(recording.frame(lastStep) as World<MapReduceState>)
    return job?.reduces.map(({ winner }) => winner?.report.inputGroups ?? 0)
  }, [recording, lastStep])
  const content = contentKindOf(config)
  const hasBackups = config.speculative
  const layout = useMemo(
    () =>
      size &&
      layOutJob(size, zoom, { maps, reducers, keys, content, hasBackups, isChain }, part, { presenting, hasNodes }),
    [size, zoom, maps, reducers, keys, content, hasBackups, isChain, part, presenting, hasNodes],
  )
  const viewModel = useMemo(
    () => layout && buildJobViewModel(frame, focus, config, layout.scale !== 'tiles' || layout.usesTextRows),
    [frame, focus, config, layout],
  )
  const word = useFollowedWord()
  const { combiner } = useMemo(() => shapeOfDisplayedJob(frame, config), [frame, config])
  const frameLayout = useMemo(
    () => viewModel && layout && layOutJobFigureAtStep(frame, focus, viewModel, layout, selectedByUser, combiner, word),
    [frame, focus, combiner, viewModel, layout, selectedByUser, word],
  )
  const ids = [MAPREDUCE_CLIENT, NAMENODE, MAPREDUCE_MASTER, ...listWorkerNames(frame)].filter(
    (id) => frame.status(id) !== undefined,
  )
  const area = findDiagramArea(size, presenting)
  const kind = (['shuffle', 'overview'] as const).find((name) => toggles[name])
  const diagram = area && kind && <JobDiagram kind={kind} opened={opened} area={area} />
  return (
    <StageFigure
      stage={stage}
      figureClass={styles.figure}
      label={`${isChain ? `${formatChainedJobTitle(jobs, positionOfDisplayedJob(frame))}. ` : ''}MapReduce job with ${formatCount(maps, 'map task')} and ${formatCount(reducers, 'reducer')}`}
      ids={ids}
      menuTitle={String}
      menuOf={(id) => mapReduceNodeActions(String(id), frame)}
      staticShapes={diagram ?? (frameLayout && <JobFigure drawing={frameLayout} />)}
      messages={diagram ? undefined : frameLayout?.messages}
      tableView={viewModel && <JobTable model={viewModel} />}
      actions={<JobActionBar world={frame} selected={selected} />}
    >
      {size !== undefined &&
        size.width < JOB_STAGE_NARROW_BREAKPOINT_PX &&
        reducers > 0 &&
        !toggles.table &&
        !diagram && (
          <div className={styles.parts} role="group" aria-label="Phase to show">
            {SECTION_BUTTONS.map(({ part: name, label }) => (
              <button
                key={name}
                type="button"
                aria-pressed={part === name}
                onClick={() => setChosen({ cursor: frame.cursor, part: name })}
              >
                {label}
              </button>
            ))}
          </div>
        )}
    </StageFigure>
  )
}
