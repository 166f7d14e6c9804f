import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { mapReduceSettingsOf } from '../../../protocols/mapreduce/settings.ts'
import {
  MAPREDUCE_CLIENT,
  MAPREDUCE_MASTER,
  type MapReduceClientState,
  type MapReduceJob,
  type MapReduceState,
} from '../../../protocols/mapreduce/state.ts'
import type { JobPipeline } from '../../../protocols/mapreduce/wordCount.ts'
import type { FrameFocus } from '../../../scene/focus.ts'
import { type MapPicture, mapPictures } from './maps.ts'
import { type OutputPicture, outputPictures } from './outputs.ts'
import { type Pipeline, pipelinesOf } from './pipelines.ts'
import { type ReducePicture, reducePictures } from './reduces.ts'
import { plannedSplits, type SplitPicture, splitPictures } from './splits.ts'

/** The state of a job for one frame, column by column, collected from the states of all nodes. */
export interface JobPicture {
  readonly job: MapReduceJob | null
  /** The job's functions and partitioning settings. */
  readonly shape: JobPipeline
  readonly splits: readonly SplitPicture[]
  /** The write pipeline of each block, while the input is being written to HDFS. */
  readonly pipelines: readonly Pipeline[]
  readonly maps: readonly MapPicture[]
  readonly reduces: readonly ReducePicture[]
  readonly outputs: readonly OutputPicture[]
}

/**
 * Builds the view model for a frame.
 *
 * @param detailed whether to include texts and pairs, or only the status of each task.
 */
export function pictureOf(
  frame: Frame<unknown>,
  focus: FrameFocus,
  config: MapReduceConfig,
  detailed: boolean,
): JobPicture {
  const world = frame as World<MapReduceState>
  const job = jobOf(world)
  const client = clientOf(world)
  const { shape } = mapReduceSettingsOf(config)
  const splits = splitPictures(world, client?.input ?? [], job, config, detailed)
  const maps = config.input === undefined ? [] : mapPictures(world, job, splits, detailed ? shape : undefined)
  const { reducers } = shapeOf(world, config)
  const reduces = reducePictures(world, job, maps, { ...config, reducers }, focus, detailed)
  return {
    job,
    shape,
    splits,
    pipelines: job === null && client !== undefined ? pipelinesOf(world, client, splits, config) : [],
    maps,
    reduces,
    outputs: outputPictures(
      world,
      reduces.map(({ status }) => status === 'writing'),
      detailed,
    ),
  }
}

/** Returns the master's job, or null before it is submitted. */
export function jobOf(world: World<MapReduceState>): MapReduceJob | null {
  const master = world.state(MAPREDUCE_MASTER)
  return master?.role === 'master' ? master.job : null
}

export function clientOf(world: World<MapReduceState>): MapReduceClientState | undefined {
  const client = world.state(MAPREDUCE_CLIENT)
  return client?.role === 'client' ? client : undefined
}

/** Returns the workers in the order of the scenario. */
export function workersIn(world: World<MapReduceState>): string[] {
  return world.addresses.filter((address) => world.state(address)?.role === 'worker').map(String)
}

/** Returns how many map and reduce tasks the job has, or will have once it starts. */
export function shapeOf(
  world: World<MapReduceState>,
  config: MapReduceConfig,
): { readonly maps: number; readonly reducers: number } {
  const job = jobOf(world)
  if (job !== null && job.maps.length > 0) return { maps: job.maps.length, reducers: job.reduces.length }
  const reducers = config.input === undefined ? 0 : config.reducers
  return { maps: plannedSplits(clientOf(world)?.input ?? [], config).length, reducers }
}
