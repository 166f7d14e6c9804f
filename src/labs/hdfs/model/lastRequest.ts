import { decodeUtf8 } from '../../../engine/input/utf8.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import type { UserOperation } from '../../../engine/kernel/world.ts'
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

/** A record starts with its name, such as "rec 2". */
const RECORD_NAME_LENGTH = 7

/** A user's current or most recent operation on a file. */
export interface HdfsRequestSummary {
  readonly user: Address
  /** A summary such as "reads log.txt" or "has written log.txt". */
  readonly words: string
  /** A detail such as "32 bytes at offset 48", or the reason for a failure. */
  readonly detail: string
  readonly file: string
  readonly isOver: boolean
  /** The data that a read has returned so far. */
  readonly text: string | undefined
}

/**
 * Returns the most recently started request of any user. Operations are numbered in the order in which they start.
 * Finished requests on files that no longer exist are ignored.
 */
export function findLastHdfsRequest(
  { client, workers, namenode }: MapReduceCluster,
  operations: readonly UserOperation[],
): HdfsRequestSummary | undefined {
  const users: [Address, HdfsClientState][] = [
    [MAPREDUCE_CLIENT, client],
    ...workers.map(({ name, state }): [Address, HdfsClientState] => [name, state]),
  ]
  const requests = users.flatMap(([user, userState]) => requestsOf(user, userState, namenode))
  const deletions = operations.flatMap(finishedDeletion)
  if (requests.length + deletions.length === 0 && client.input.length > 0 && client.phase !== 'writing') {
    const words = CLIENT_PHASE_LABELS[client.phase]
    return { user: MAPREDUCE_CLIENT, words, detail: '', file: '', isOver: false, text: undefined }
  }
  // The client writes a job's input without starting a user operation, so the code below would not find this request.
  if (requests.length === 0 && client.write)
    return requestsOf(MAPREDUCE_CLIENT, { writes: { input: client.write } }, namenode)[0]?.use
  const isRelevant = ({ use }: (typeof requests)[number]) => !use.isOver || Object.hasOwn(namenode.files, use.file)
  return [...requests.filter(isRelevant), ...deletions].sort((a, b) => b.number - a.number)[0]?.use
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
  return [{ number: id, use: { user: node, words, detail: why ?? '', file, isOver: true, text: undefined } }]
}

function requestsOf(
  user: Address,
  { reads = {}, writes = {}, deletes = {}, appends = {} }: HdfsClientState,
  { revokedLeases, files }: NamenodeState,
) {
  const numbered = (operation: string, use: Omit<HdfsRequestSummary, 'user' | 'text'> & { text?: string }) => ({
    number: Number(operation.split(' ')[1]),
    use: { user, text: undefined, ...use },
  })
  return [
    ...Object.values(reads)
      .filter(({ reader }) => reader.startsWith('read '))
      .map(({ reader, file, from, to, phase, why, data }) =>
        numbered(reader, {
          file,
          isOver: phase === 'done',
          words: `${verbForPhase(phase, 'reads', 'has read', 'cannot read')} ${file}`,
          detail: why
            ? formatHdfsFailure(why)
            : `${formatFileSize(phase === 'done' ? data.length : to - from)} at offset ${from}`,
          text: decodeUtf8(contentsOfFileData(data)),
        }),
      ),
    // Omit a write that was refused because another writer held the lease, once that file is complete. The error
    // message would no longer be true.
    ...Object.values(writes)
      .filter(({ file, why }) => why?.kind !== 'fileLeased' || !Object.hasOwn(files, file))
      .map(({ writer, file, phase, why, data }) => {
        const revoked = phase === 'done' ? undefined : revokedLeases?.[writer]
        if (revoked?.cause === 'expired') {
          const detail = `closed after ${hasFileContents(data) ? revoked.bytes : formatFileSize(revoked.bytes)} of ${formatDataSize(data)}`
          return numbered(writer, { file, isOver: true, words: `lost its lease on ${file}`, detail })
        }
        return numbered(writer, {
          file,
          isOver: phase === 'done',
          words: `${verbForPhase(phase, 'writes', 'has written', 'cannot write')} ${file}`,
          detail: why ? formatHdfsFailure(why) : formatDataSize(data),
        })
      }),
    ...Object.values(appends).map(({ writer, file, phase, why, data, offset }) =>
      numbered(writer, {
        file,
        isOver: phase === 'done',
        words: `${verbForPhase(phase, 'appends to', 'has appended to', 'cannot append to')} ${file}`,
        detail: why
          ? formatHdfsFailure(why)
          : `“${data.slice(0, RECORD_NAME_LENGTH).trim()}”, ${data.length} bytes${offset === null ? '' : ` at offset ${offset}`}`,
      }),
    ),
    ...Object.entries(deletes).map(([operation, { file }]) =>
      numbered(operation, { file, isOver: false, words: `deletes ${file}`, detail: '' }),
    ),
  ]
}

function verbForPhase(phase: string, doing: string, done: string, failed: string): string {
  return phase === 'done' ? done : phase === 'failed' ? failed : doing
}
