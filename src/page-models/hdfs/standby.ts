import { sort } from 'd3-array'
import { Recorder } from '../../engine/record/recorder.ts'
import type { RunResultSnapshot } from '../../engine/run/resultSnapshot.ts'
import { distinctItems, findById } from '../../engine/text/collections.ts'
import { createUrlCodecFromFields, urlChoiceField } from '../../engine/text/urlCodec.ts'
import { createMapReduceJobScenario } from '../../experiments/mapreduce/runJob.ts'
import { narratedMapReduceProtocol } from '../../narration/mapreduce/protocol.ts'
import type { HdfsFact } from '../../protocols/hdfs/facts.ts'
import type { MapReduceMessage } from '../../protocols/mapreduce/messages.ts'
import { LIVE_HDFS_CONFIG } from './live/liveCluster.ts'

export const STANDBY_FILE = 'log.txt'
/** The file is complete and reported by this time. The datanodes report again before the run ends. */
const FAILURE_us = 20e6

export interface StandbySettings {
  /** Whether the standby receives the edit log and the block reports while the active namenode runs. */
  readonly log: 'off' | 'on'
  readonly reports: 'off' | 'on'
  /** The time: before the active namenode is destroyed, directly after, or after the next block reports. */
  readonly phase: 'before' | 'failover' | 'later'
  /** The progress of the file's last block through the edit log. */
  readonly edit: 'logged' | 'replayed' | 'done'
}

export const standbyUrlCodec = createUrlCodecFromFields<StandbySettings>({
  log: urlChoiceField(['off', 'on'], 'on'),
  reports: urlChoiceField(['off', 'on'], 'on'),
  phase: urlChoiceField(['before', 'failover', 'later'], 'before'),
  edit: urlChoiceField(['logged', 'replayed', 'done'], 'done'),
})

export interface NamenodeTableRow {
  readonly id: string
  readonly file: string | undefined
  readonly locations: readonly string[]
}

/** Writes a file in the HDFS simulation, and returns the namenode's edits and the block reports of that run. */
function recordEditsAndReports() {
  const scenario = createMapReduceJobScenario('Standby', 1, LIVE_HDFS_CONFIG, [
    { do: 'write', file: STANDBY_FILE, bytes: 170e6 },
    { do: 'advance', seconds: 20 },
  ])
  const recorder = new Recorder(narratedMapReduceProtocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  const { steps } = recorder.recording
  const edits = steps
    .flatMap(({ facts }) => facts as readonly HdfsFact[])
    .flatMap((fact) => (fact.kind === 'blockAllocated' ? { id: fact.block, file: fact.file } : []))
  const reports = steps.flatMap(({ kind, input, from, time_us }) => {
    const message = kind === 'message' ? (input as MapReduceMessage) : undefined
    return message?.kind === 'heartbeat' ? { datanode: String(from), blocks: message.blocks ?? [], time_us } : []
  })
  return { edits, reports }
}

type RecordedInputs = ReturnType<typeof recordEditsAndReports>
let recorded: RecordedInputs | undefined

/** Builds a namenode's table. An edit names no location, and a block report names no file. */
function replay({ edits, reports }: RecordedInputs): NamenodeTableRow[] {
  const disks = new Map(reports.map(({ datanode, blocks }) => [datanode, blocks]))
  return sort(distinctItems([...edits.map(({ id }) => id), ...[...disks.values()].flat()])).map((id) => ({
    id,
    file: findById(edits, id)?.file,
    locations: [...disks].flatMap(([datanode, blocks]) => (blocks.includes(id) ? datanode : [])),
  }))
}

/** Returns the tables of both namenodes, and the result of a read from the namenode that is in charge. */
export function simulateStandby({ log, reports, phase, edit: progress }: StandbySettings) {
  recorded ??= recordEditsAndReports()
  const { edits } = recorded
  const [hasLog, hasFailed] = [log === 'on', phase !== 'before']
  // The file is complete before the active namenode is destroyed.
  const edit = hasFailed ? 'done' : progress
  // After a failover, the datanodes report to the new active namenode in any case.
  const received = recorded.reports.filter(({ time_us }) =>
    time_us < FAILURE_us ? reports === 'on' : phase === 'later',
  )
  const active = replay(recorded)
  const replayed = replay({ edits: hasLog ? edits : [], reports: received })
  const standby = edit === 'logged' ? replayed.slice(0, -1) : replayed
  const blocks = (hasFailed ? standby : active).filter(({ file }) => file === STANDBY_FILE)
  const hasLocations = blocks.every(({ locations }) => locations.length > 0)
  const read = blocks.length === 0 ? 'notFound' : hasLocations ? 'succeeds' : 'waits'
  const newBlock = edit === 'logged' || edit === 'replayed' ? edits.at(-1)?.id : undefined
  return { edits, newBlock, active, standby, read, hasFailed, hasLog, hasReports: received.length > 0 } as const
}

/** Computes the results of the page "The standby namenode" for a URL state. */
export async function computeStandbyPageResults(urlState: string): Promise<RunResultSnapshot> {
  const settings = standbyUrlCodec.read(urlState)
  const { active, standby, read, hasFailed } = simulateStandby(settings)
  return {
    ...settings,
    read,
    rows: standby.length,
    active_rows: active.length,
    has_failed_over: hasFailed,
    read_at_failover: simulateStandby({ ...settings, phase: 'failover' }).read,
  }
}
