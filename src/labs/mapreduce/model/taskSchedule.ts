import { sort } from 'd3-array'
import { findOperationById, type World } from '../../../engine/kernel/world.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { findJobOnMaster } from './displayedJob.ts'

/** Returns the task attempts of the displayed job, as the master knows them. Times count from the job's start. */
export function buildTaskSchedule(world: World<MapReduceState>) {
  const job = findJobOnMaster(world)
  const jobTimes = findOperationById(world.operations, job?.operation ?? -1)
  const toSeconds = (time_us = world.now_us) => (time_us - (jobTimes?.invoked_us ?? time_us)) / 1e6
  const attempts = [job?.maps ?? [], job?.reduces ?? []].flatMap((tasks, phase) =>
    tasks.flatMap((task, index) =>
      task.attempts.map(({ attempt, worker, state, backup, operation }) => {
        const times = findOperationById(world.operations, operation)
        const [from_s, to_s] = [toSeconds(times?.invoked_us), toSeconds(times?.returned_us)]
        return { isMap: phase === 0, index, attempt, worker, state, backup, from_s, to_s, slot: 0 }
      }),
    ),
  )
  // Attempts that run on one worker at the same time get different slots, so that their bars do not overlap.
  const bars: typeof attempts = []
  for (const bar of sort(attempts, ({ from_s }) => from_s)) {
    while (bars.some(({ worker, slot, to_s }) => worker === bar.worker && slot === bar.slot && to_s > bar.from_s))
      bar.slot++
    bars.push(bar)
  }
  return { bars, now_s: toSeconds(jobTimes?.returned_us), isDone: job?.phase === 'done' }
}
