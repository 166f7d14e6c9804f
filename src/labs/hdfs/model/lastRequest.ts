import { greatest } from 'd3-array'
import { decodeUtf8 } from '../../../engine/input/utf8.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import type { HdfsFailure } from '../../../protocols/hdfs/failures.ts'
import { formatHdfsFailure } from '../../../protocols/hdfs/failures.ts'
import {
  contentsOfFileData,
  formatDataSize,
  formatFileSize,
  hasFileContents,
} from '../../../protocols/hdfs/fileData.ts'
import type { HdfsClientState, NamenodeState } from '../../../protocols/hdfs/state.ts'
import type { MapReduceCluster } from '../../../protocols/mapreduce/cluster.ts'
import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import { CLIENT_PHASE_LABELS } from '../../mapreduce/text/statusText.ts'

/** An appended record starts with its name, such as "rec 2". This many characters are enough to show the name. */
const RECORD_NAME_LENGTH = 7

/** The current or most recent file operation of an HDFS user, which is the client or a worker. */
export interface HdfsRequestSummary {
  readonly user: Address
  /** A summary such as "reads log.txt" or "has written log.txt". */
  readonly words: string
  /** A detail such as "32 bytes at offset 48", or the reason for a failure. */
  readonly detail: string
  readonly file: string
  readonly isOver: boolean
  /** The data that a read has returned so far. */
  readonly text?: string
  /** Whether the simulator generated the file's contents, which then mean nothing to the user. */
  readonly hasSampleText?: boolean
  /** The offsets at which a read starts and ends. */
  readonly range?: readonly [from: number, to: number]
  /** Whether a read ended early, because its file was still being written. */
  readonly isPartial?: boolean
  /** The size of the file, while a write is in progress or after it has found no space. */
  readonly bytesToWrite?: number
  /** The reason why the request failed. */
  readonly failure?: string
}

/**
 * Returns the most recently started request of any user. Operations are numbered in the order in which they start.
 * Finished requests on files that no longer exist are ignored.
 */
export function findLastHdfsRequest(
  { client, workers, namenode }: MapReduceCluster,
  operations: readonly UserOperation[],
): HdfsRequestSummary | undefined {
  const requests = [{ name: MAPREDUCE_CLIENT, state: client }, ...workers].flatMap(({ name, state }) =>
    requestsOf(name, state, namenode),
  )
  const deletions = operations.flatMap(finishedDeletion)
  if (requests.length + deletions.length === 0 && client.input.length > 0 && client.phase !== 'writing') {
    const words = CLIENT_PHASE_LABELS[client.phase]
    return { user: MAPREDUCE_CLIENT, words, detail: '', file: '', isOver: false }
  }
  // The client writes a job's input without starting a user operation, so the code below would not find this request.
  if (requests.length === 0 && client.write)
    return requestsOf(MAPREDUCE_CLIENT, { writes: { input: client.write } }, namenode)[0]?.use
  const relevant = requests.filter(({ use }) => !use.isOver || Object.hasOwn(namenode.files, use.file))
  const last: HdfsRequestSummary | undefined = greatest([...relevant, ...deletions], ({ number }) => number)?.use
  const hasSampleText = operations.some(({ description }) => {
    const { do: action, file } = description as { do: string; file?: string }
    return (action === 'write' || action === 'append') && file === last?.file
  })
  return last && { ...last, hasSampleText }
}

/**
 * Returns the summary of an operation if it is a finished deletion, and otherwise an empty list. Finished deletions are
 * read from the run's operations, because the client's state does not keep them.
 */
function finishedDeletion({ id, node, description, result, returned_us }: UserOperation) {
  const { do: action, file } = description as { do: string; file: string }
  if (action !== 'delete' || returned_us === undefined) return []
  const { why } = result as { why?: string | null }
  const words = `${why ? 'cannot delete' : 'has deleted'} ${file}`
  return [
    { number: id, use: { user: node, words, detail: why ?? '', file, isOver: true, ...(why && { failure: why }) } },
  ]
}

function requestsOf(
  user: Address,
  { reads = {}, writes = {}, deletes = {}, appends = {} }: HdfsClientState,
  { revokedLeases, files }: NamenodeState,
) {
  const summarize = (
    operation: string,
    { file, phase, why }: { file: string; phase?: string; why?: HdfsFailure | null },
    [doing, done, failed]: readonly string[],
    detail: string,
    extent?: Pick<HdfsRequestSummary, 'text' | 'range' | 'isPartial' | 'bytesToWrite'>,
  ) => ({
    number: Number(operation.split(' ')[1]),
    use: {
      user,
      file,
      ...extent,
      ...(why && { failure: formatHdfsFailure(why) }),
      isOver: phase === 'done',
      words: `${phase === 'done' ? done : phase === 'failed' ? failed : doing} ${file}`,
      detail: why ? formatHdfsFailure(why) : detail,
    },
  })
  return [
    ...Object.values(reads)
      .filter(({ reader }) => reader.startsWith('read '))
      .map((read) => {
        const { reader, from, to, phase, data } = read
        const bytes = phase === 'done' ? data.length : to - from
        const detail = `${formatFileSize(bytes)}${from > 0 ? ` at offset ${from}` : ''}`
        return summarize(reader, read, ['reads', 'has read', 'cannot read'], detail, {
          text: decodeUtf8(contentsOfFileData(data)),
          range: [from, from + bytes],
          isPartial: read.isPartial === true,
        })
      }),
    // Omit a write that was refused because another writer held the file's lease, if that writer has since completed
    // the file. The write's error message would be out of date.
    ...Object.values(writes)
      .filter(({ file, why }) => why?.kind !== 'fileLeased' || !Object.hasOwn(files, file))
      .map((write) => {
        const { writer, file, phase, data } = write
        const revoked = phase === 'done' ? undefined : revokedLeases?.[writer]
        const isPending = phase === 'failed' ? write.why?.kind === 'noDatanode' : phase !== 'done'
        const extent = isPending ? { bytesToWrite: data.length } : {}
        if (revoked?.cause !== 'expired')
          return summarize(writer, write, ['writes', 'has written', 'cannot write'], formatDataSize(data), extent)
        const detail = `closed after ${hasFileContents(data) ? revoked.bytes : formatFileSize(revoked.bytes)} of ${formatDataSize(data)}`
        return summarize(writer, { file, phase: 'done' }, ['writes', 'lost its lease on'], detail)
      }),
    ...Object.values(appends).map((append) => {
      const { writer, data, offset } = append
      const detail = `“${data.slice(0, RECORD_NAME_LENGTH).trim()}”, ${data.length} bytes${offset === null ? '' : ` at offset ${offset}`}`
      return summarize(writer, append, ['appends to', 'has appended to', 'cannot append to'], detail)
    }),
    ...Object.entries(deletes).map(([operation, { file }]) => summarize(operation, { file }, ['deletes'], '')),
  ]
}
