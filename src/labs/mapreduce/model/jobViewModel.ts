import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { type ChainedJobProgress, chainProgressOf } from '../../../protocols/mapreduce/chain/progress.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { NAMENODE } from '../../../protocols/mapreduce/constants.ts'
import type { JobProcessingOptions } from '../../../protocols/mapreduce/data/taskExecution.ts'
import {
  MAPREDUCE_CLIENT,
  MAPREDUCE_MASTER,
  type MapReduceJob,
  type MapReduceState,
} from '../../../protocols/mapreduce/state.ts'
import {
  chainPositionOfDisplayedJob,
  findJobOnMaster,
  inputOfDisplayedJob,
  optionsOfDisplayedJob,
} from './displayedJob.ts'
import { findInputWritePipelines, type InputWritePipeline } from './inputPipelines.ts'
import { buildSplitViewModels, type InputSplitViewModel, planInputSplits } from './inputSplits.ts'
import { buildMapTaskViewModels, type MapTaskViewModel } from './mapTasks.ts'
import { findClientState } from './nodeStates.ts'
import { buildOutputFileViewModels, type OutputFileViewModel } from './outputFiles.ts'
import { buildReduceTaskViewModels, type ReduceTaskViewModel } from './reduceTasks.ts'

/**
 * The state of a job at one step of the run, for each column of the figure. It is collected from the states of all
 * nodes.
 */
export interface JobViewModel {
  readonly job: MapReduceJob | null
  /** All jobs of the chain that the job belongs to. Empty for a single job. */
  readonly chain: readonly ChainedJobProgress[]
  /** The job's functions and partitioning settings. */
  readonly shape: JobProcessingOptions
  readonly splits: readonly InputSplitViewModel[]
  /** The write pipeline of each block, while the input is being written to HDFS. */
  readonly pipelines: readonly InputWritePipeline[]
  readonly maps: readonly MapTaskViewModel[]
  readonly reduces: readonly ReduceTaskViewModel[]
  readonly outputs: readonly OutputFileViewModel[]
}

/**
 * Builds the view model for a frame.
 *
 * @param detailed whether to include texts and pairs, or only the status of each task.
 */
export function buildJobViewModel(
  frame: Frame<MapReduceState>,
  config: MapReduceConfig,
  detailed = true,
): JobViewModel {
  const job = findJobOnMaster(frame)
  const client = findClientState(frame)
  const shape = optionsOfDisplayedJob(frame, config)
  const splits = buildSplitViewModels(frame, inputOfDisplayedJob(frame), job, config, detailed)
  const maps =
    config.input === undefined ? [] : buildMapTaskViewModels(frame, job, splits, detailed ? shape : undefined)
  const { reducers } = countJobTasks(frame, config)
  const reduces = buildReduceTaskViewModels(frame, job, maps, { ...shape, reducers }, detailed)
  return {
    job,
    chain: client?.chain === undefined ? [] : chainProgressOf(mapReduceClusterOf(frame)),
    shape,
    splits,
    pipelines:
      job === null && client !== undefined ? findInputWritePipelines(frame, client, splits, config.block_bytes) : [],
    maps,
    reduces,
    outputs: buildOutputFileViewModels(
      frame,
      // In a job without reducers, each map task writes an output file.
      reduces.length > 0
        ? reduces.map(({ status }) => status === 'writing')
        : maps.map(({ activity }) => activity === 'writing'),
      detailed,
    ),
  }
}

/** Returns those of the client, the namenode and the master that exist. */
export const listNonWorkerNodes = (world: World<MapReduceState>): string[] =>
  [MAPREDUCE_CLIENT, NAMENODE, MAPREDUCE_MASTER].filter((address) => world.status(address) !== undefined)

/** Returns the workers in the order of the scenario. */
export function listWorkerNames(world: World<MapReduceState>): string[] {
  return namesOfItems(mapReduceClusterOf(world).workers)
}

/** Returns how many map and reduce tasks the job has, or will have once it starts. */
export function countJobTasks(
  world: World<MapReduceState>,
  config: MapReduceConfig,
): Record<'maps' | 'reducers', number> {
  const job = findJobOnMaster(world)
  if (job !== null && job.maps.length > 0) return { maps: job.maps.length, reducers: job.reduces.length }
  const reducers = config.input === undefined ? 0 : optionsOfDisplayedJob(world, config).reducers
  return {
    maps: planInputSplits(inputOfDisplayedJob(world), config, chainPositionOfDisplayedJob(world)).length,
    reducers,
  }
}
