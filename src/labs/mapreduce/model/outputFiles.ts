import { type ByteString, decodeUtf8 } from '../../../engine/input/utf8.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { findReportOfReduceTask, parseOutputFile } from '../../../protocols/mapreduce/data/outputFile.ts'
import { splitOutputLines } from '../../../protocols/mapreduce/recorded/replay.ts'
import {
  type KeyValuePair,
  MAPREDUCE_CLIENT,
  type MapReduceState,
  NAMENODE,
  nameOfOutputFile,
} from '../../../protocols/mapreduce/state.ts'
import { findJobOnMaster } from './displayedJob.ts'
import { decodePairForDisplay } from './emittedPairs.ts'
import { readFromLiveReplicas } from './inputSplits.ts'

/** A file that a reducer writes to HDFS. */
export interface OutputFileViewModel {
  readonly index: number
  /** `gone` means that a block of the file has no replica on a live datanode. */
  readonly status: 'none' | 'writing' | 'stored' | 'gone'
  readonly pairs: readonly KeyValuePair[]
}

/** Returns the output files. `writing` says for each reducer whether it is writing its file now. */
export function buildOutputFileViewModels(
  world: World<MapReduceState>,
  writing: readonly boolean[],
  withPairs: boolean,
): OutputFileViewModel[] {
  const namenode = world.state(NAMENODE)
  const files = namenode?.role === 'namenode' ? namenode.files : {}
  const client = world.state(MAPREDUCE_CLIENT)
  const isRecorded = client?.role === 'client' && client.recordedOutput !== undefined
  return writing.map((isWriting, index) => {
    const name = nameOfOutputFile(index, findJobOnMaster(world)?.chain)
    if (!Object.hasOwn(files, name)) {
      return { index, status: isWriting ? 'writing' : 'none', pairs: [] }
    }
    if (!withPairs) return { index, status: 'stored', pairs: [] }
    const content = readFromLiveReplicas(world, name)
    if (content === undefined) return { index, status: 'gone', pairs: [] }
    if (isRecorded) return { index, status: 'stored', pairs: recordedPairsOf(content) }
    return { index, status: 'stored', pairs: pairsOf(content, findReportOfReduceTask(world, index)?.stringLines) }
  })
}

/** Recently parsed files are cached, because every frame shows the same files. */
const parsedFileCache = new Map<ByteString, readonly KeyValuePair[]>()
const MAX_CACHED_FILES = 64

const pairsOf = (content: ByteString, stringLines = ''): readonly KeyValuePair[] =>
  parseCached(content + stringLines, () => parseOutputFile(content, stringLines || undefined).map(decodePairForDisplay))

/** The values of a recorded job are text, so numbers are not rounded. */
const recordedPairsOf = (content: ByteString): readonly KeyValuePair[] =>
  parseCached(`${content}text`, () => splitOutputLines(decodeUtf8(content)))

function parseCached(id: string, parse: () => readonly KeyValuePair[]): readonly KeyValuePair[] {
  let pairs = parsedFileCache.get(id)
  if (pairs === undefined) {
    pairs = parse()
    if (parsedFileCache.size >= MAX_CACHED_FILES) parsedFileCache.clear()
    parsedFileCache.set(id, pairs)
  }
  return pairs
}
