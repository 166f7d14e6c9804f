import { sum } from 'd3-array'
import type { RunReadings } from './reading.ts'

const MB = 2 ** 20
const rackOf = ({ config }, name: string) => config.workers.find((worker) => worker.name === name).rack
const isUp = ({ world }, name: string) => world.status(name) === 'up'
const DATANODES = ['w1', 'w2', 'w3', 'w4', 'w5', 'w6']

/** Looks at the disks themselves, because the namenode's list also names failed datanodes. */
const listHolders = (run, block: string) => DATANODES.filter((name) => block in run.world.state(name).blocks)
const listRunningHolders = (run, block: string) => listHolders(run, block).filter((name) => isUp(run, name))
/** A write counts on a datanode only once that datanode has acknowledged the block. */
const listConfirmingHolders = (run, block: string) =>
  listHolders(run, block).filter((name) =>
    run.findState(
      (state) => listRunningHolders(state, block).includes(name) && !(block in state.world.state(name).relays),
    ),
  )
const countRacks = (run, names: readonly string[]) => new Set(names.map((name) => rackOf(run, name))).size
const bytesOn = ({ blocks }, name: string) =>
  sum(blocks.filter(({ replicas }) => replicas[0] === name).map(({ bytes }) => bytes))
const cannotRead = ({ reads }) => !reads.some(({ bytes }) => bytes === 170 * MB)
const isDestroyed = (name: string) => (run) => !isUp(run, name)

export const HDFS_READINGS: RunReadings = {
  'task-93gqe7': {
    goals: { 'The whole file is stored.': (run) => sum(DATANODES, (name) => bytesOn(run, name)) === 768 * MB },
  },
  'task-11r4xjf': { goals: { 'The client cannot read log.txt.': cannotRead } },
  'task-11b8wo2': { goals: { 'The client cannot read log.txt.': cannotRead } },
  'task-1d0zoo5': {
    goals: {
      'The block survives a rack outage.': (run) => countRacks(run, listHolders(run, 'blk_1')) > 1,
      'It crosses between the racks exactly once.': ({ config }) =>
        ['r1 r2', 'r2 r2'].includes(`${config.second_replica_rack} ${config.third_replica_rack}`),
    },
  },
  'task-g3km7j': {
    goals: {
      'The write puts blk_2 in only one rack.': (run) => countRacks(run, listConfirmingHolders(run, 'blk_2')) === 1,
    },
  },
  'task-17a74st': {
    goals: {
      'All 6 disks share the read equally.': (run) => DATANODES.every((name) => bytesOn(run, name) === 128 * MB),
      'A million such files fit in 1 GB of the namenode’s memory.': ({ config }) =>
        1e6 * 150 * Math.ceil((768 * MB) / config.block_bytes) <= 1e9,
    },
  },
  'task-18c37qs': {
    goals: {
      'Block blk_1 survives on a new disk.': (run) =>
        listRunningHolders(run, 'blk_1').some((name) => ['w2', 'w6'].includes(name)),
      'The disk of w3 is destroyed.': isDestroyed('w3'),
      'The disk of w4 is destroyed.': isDestroyed('w4'),
      'The disk of w5 is destroyed.': isDestroyed('w5'),
    },
  },
  'task-1s43ggj': {
    goals: {
      'Block blk_1 is copied before the disk of w4 fails.': (run) => listRunningHolders(run, 'blk_1').length > 0,
      'The restart of w5 causes no copy.': (run) => !run.findState((state) => listHolders(state, 'blk_2').length > 2),
    },
  },
  'mapreduce-challenge-lost-block': {
    goals: {
      'The file has been written': (run) => listHolders(run, 'blk_1').length > 0 && run.writes[0].stored_bytes === 64,
      'Reading the file fails': ({ reads }) => reads.length === 1 && !reads[0].text,
    },
    headline: (run) => listRunningHolders(run, 'blk_1').length === 0,
  },
}
