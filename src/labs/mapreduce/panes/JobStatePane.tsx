import { useMemo, useState } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import { typedObjectKeys } from '../../../engine/text/collections.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { useChosenNode } from '../../../store/view.ts'
import shared from '../../../ui/panes/NodeInspector.module.css'
import { NodeInspector } from '../../../ui/panes/NodeInspector.tsx'
import { buildMapReduceNodeMenu } from '../controls/nodeActions.ts'
import { currentJobPhase, type JobDisplayPhase } from '../model/jobPhase.ts'
import { buildJobViewModel, countJobTasks, type JobViewModel } from '../model/jobViewModel.ts'
import { buildPhaseDetails } from '../model/phaseDetails.ts'
import { describeMapReduceNode } from '../text/statusText.ts'
import type { MapReduceRun } from '../typedRun.ts'
import { useMapReduceRun } from '../typedRun.ts'
import { ChainedJobsTable } from './ChainedJobsTable.tsx'
import styles from './JobStatePane.module.css'
import { ShuffleBytesChart } from './ShuffleBytesChart.tsx'
import { TaskDetailsList } from './TaskDetailsList.tsx'
import { WorkerStatusTable } from './WorkerStatusTable.tsx'

type Section = 'task' | 'workers' | 'bytes' | 'jobs'

/**
 * The pane shows individual pairs only for jobs with at most this many tasks. For a larger job, reading them at every
 * step would be too slow.
 */
const MAX_DETAILED_TASKS = 20

/**
 * The sidebar pane for a job. It shows one task's data, the workers or the shuffled bytes, and by default picks the
 * section that fits the job's current phase.
 */
export function JobStatePane() {
  const opened = useMapReduceRun()
  return opened && <Sections key={opened.scenario.title} opened={opened} />
}

function Sections({ opened }: { opened: MapReduceRun }) {
  const selected = useChosenNode()

  const [chosen, setChosen] = useState<Section>()
  const world = opened.frame
  const { config } = opened.scenario
  const { details, suggested, chain } = useMemo(() => {
    const { maps, reducers } = countJobTasks(world, config)
    const viewModel = buildJobViewModel(world, config, maps + reducers <= MAX_DETAILED_TASKS)
    const phase = currentJobPhase(viewModel, world.last)
    return {
      details: buildPhaseDetails(viewModel, phase, world.last),
      suggested: sectionFor(phase, viewModel, world),
      chain: viewModel.chain,
    }
  }, [world, config])
  const section = chosen === 'jobs' && chain.length === 0 ? suggested : (chosen ?? suggested)
  const titles = { task: details.title, workers: 'Workers', bytes: 'Bytes shuffled', jobs: 'Jobs' }
  const sections = typedObjectKeys(titles).filter((id) => id !== 'jobs' || chain.length > 0)
  return (
    <div>
      <section className={`${shared.pane} ${styles.pane}`} aria-label="Job">
        <div className={styles.sections} role="group" aria-label="Details to show">
          {sections.map((id) => (
            <button key={id} type="button" aria-pressed={id === section} onClick={() => setChosen(id)}>
              {titles[id]}
            </button>
          ))}
        </div>
        {section === 'task' && <TaskDetailsList {...details} />}
        {section === 'workers' && <WorkerStatusTable opened={opened} />}
        {section === 'bytes' && <ShuffleBytesChart opened={opened} />}
        {section === 'jobs' && <ChainedJobsTable jobs={chain} />}
      </section>
      {selected !== undefined && world.state(selected) !== undefined && (
        <NodeInspector
          address={selected}
          statusText={describeMapReduceNode(world, String(selected))}
          actions={buildMapReduceNodeMenu(String(selected), world)}
        />
      )}
    </div>
  )
}

function sectionFor(
  phase: JobDisplayPhase,
  { maps, reduces, chain }: JobViewModel,
  world: World<MapReduceState>,
): Section {
  if (phase === 'output') return chain.length > 0 ? 'jobs' : 'bytes'
  const hasTroubledWorker = mapReduceClusterOf(world).workers.some(({ isUp, state }) => !isUp || state.slow > 1)
  const isMapping = maps.some(({ status }) => status !== 'done')
  const isDelayed = isMapping || [...maps, ...reduces].some(({ down }) => down)
  if (hasTroubledWorker && isDelayed && phase !== 'input') return 'workers'
  return phase === 'combine' && !isMapping && !hasTroubledWorker ? 'bytes' : 'task'
}
