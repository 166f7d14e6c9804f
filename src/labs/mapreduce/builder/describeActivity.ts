import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { capitalize, formatCount } from '../../../engine/text/plural.ts'
import { formatMapReduceTasks } from '../../../narration/mapreduce/jobPhrases.ts'
import { findAttempt, listTaskPlacements } from '../../../narration/mapreduce/placement/taskPlacements.ts'
import { describeChoiceOfMaster, noteLaterCrash } from '../../../narration/mapreduce/placement/userPlacement.ts'
import { changedValueInSentence as mark, say } from '../../../narration/sentence.ts'
import { hasRepairableFileOrBlock } from '../../../protocols/hdfs/namenode/onDemandMaintenance.ts'
import {
  canReachMaster,
  hasStartedPinging,
  listSilentWorkers,
  type MapReduceCluster,
  mapReduceClusterOf,
} from '../../../protocols/mapreduce/cluster.ts'
import { MAPREDUCE_MASTER, type MapReduceJob, type MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { chooseByCount, nameWorkers } from './workerPhrases.ts'

type JobFrame = Frame<MapReduceState>

function describeWrongBelief(frame: JobFrame, { master }: MapReduceCluster): Sentence | undefined {
  const silent = listSilentWorkers(frame, master)
  const crashed = silent.filter((name) => !isNodeUp(frame, name))
  const unnoticed = crashed.length > 0 ? crashed : silent
  if (unnoticed.length > 0) {
    const [has, is] = [chooseByCount(unnoticed, 'has', 'have'), chooseByCount(unnoticed, 'is', 'are')]
    const truth = crashed.length > 0 ? `${has} crashed` : `${is} cut off by the partition`
    const correction = hasStartedPinging(master)
      ? `It marks ${chooseByCount(unnoticed, 'the worker', 'each worker')} dead after a timeout without heartbeats.`
      : 'It checks its workers only once the job has started.'
    return say`${nameWorkers(unnoticed, 'Worker')} ${truth}, but ${mark('the master does not know yet')}. ${correction}`
  }
  const isRegistering = (name: string) =>
    frame.messagesInFlight(name).some((message) => fieldsOf(message).kind === 'register')
  const alive = Object.keys(master.workers).filter(
    (name) => !master.workers[name]?.alive && canReachMaster(frame, name) && !isRegistering(name),
  )
  if (alive.length === 0) return undefined
  return say`${nameWorkers(alive, 'Worker')} ${chooseByCount(alive, 'is', 'are')} alive, but ${mark(`the master has marked ${chooseByCount(alive, 'it', 'them')} dead`)}. A worker must register again to get tasks.`
}

/** Describes the running tasks that the user has caused: re-executions, or else a placement. */
function describeUnusualTasks(frame: JobFrame, { master }: MapReduceCluster, job: MapReduceJob): Sentence | undefined {
  const running = listTaskPlacements(frame.recording as Recording<MapReduceState>).filter(
    ({ run, id, assignment }) =>
      run === job.run && assignment.sentStep <= frame.cursor && findAttempt(job, id)?.state === 'running',
  )
  const retries = running.filter(({ purpose }) => purpose === 'retry')
  if (retries.length > 0) {
    const dead = [...new Set(retries.flatMap(({ previous }) => previous?.worker ?? []))].filter(
      (name) => !master.workers[name]?.alive,
    )
    const tasks = capitalize(formatMapReduceTasks(retries.map(({ id }) => id)))
    const rerun = say`${mark(`${tasks} ${chooseByCount(retries, 'runs', 'run')} again`)} on ${nameWorkers([...new Set(retries.map(({ worker }) => worker))])}.`
    return dead.length > 0 ? say`The master has marked ${nameWorkers(dead)} dead. ${rerun}` : rerun
  }
  // The user's latest choice is assigned last.
  const chosen = running.findLast(({ byUser }) => byUser)?.byUser
  if (chosen === undefined) return undefined
  // The read takes a small part of the task's time, and the sentence stays until the task ends.
  const read = mark(chosen.isLocal ? 'local read' : 'remote read')
  const choice = describeChoiceOfMaster(noteLaterCrash(chosen, (name) => isNodeUp(frame, name)))
  return say`Map task ${chosen.task} runs on ${nameWorkers([chosen.worker])}, with a ${read} of its split. ${choice}.`
}

function describePhase({ maps, mapsDone, reduces, reducesDone }: MapReduceJob): Sentence {
  const [tasks, done, noun] = mapsDone < maps.length ? [maps, mapsDone, 'map task'] : [reduces, reducesDone, 'reducer']
  const progress = done === 0 ? '' : ` ${done} of ${formatCount(tasks.length, noun)} ${done === 1 ? 'is' : 'are'} done.`
  return tasks === maps
    ? say`The workers ${mark('run the map tasks')}, and send heartbeats to the master.${progress}`
    : say`All map tasks are done. ${mark('The reduce phase runs')} on their output.${progress}`
}

/** Describes a wrong belief of the master, or else the state of the job. */
export function describeActivityOfJob(frame: JobFrame): Sentence {
  const cluster = mapReduceClusterOf(frame)
  const { job, workers } = cluster.master
  if (!isNodeUp(frame, MAPREDUCE_MASTER))
    return say`${mark('The master is down')}, so it assigns no tasks and pings no workers.`
  const wrong = describeWrongBelief(frame, cluster)
  if (wrong) return wrong
  if (job === null || job.phase === 'splitting')
    return cluster.client.phase === 'failed'
      ? say`The client ${mark('could not start the job')}.`
      : say`${mark('The job starts')}: the client writes the input to HDFS, and the master divides it into splits.`
  if (job.phase === 'running') return describeUnusualTasks(frame, cluster, job) ?? describePhase(job)
  const dead = Object.keys(workers).filter((name) => !workers[name]?.alive)
  const status = say`${mark(`The job has ${job.phase === 'done' ? 'finished' : 'failed'}`)}.`
  const unknown = cluster.workers.flatMap(({ name, isUp }) => (isUp && workers[name] === undefined ? name : []))
  if (unknown.length > 0) return say`${status} The master does not know ${nameWorkers(unknown)} yet.`
  if (hasRepairableFileOrBlock(frame, cluster)) return say`${status} HDFS still has to restore missing replicas.`
  return dead.length > 0 ? say`${status} The master has marked ${formatTruncatedList(dead)} dead.` : status
}
