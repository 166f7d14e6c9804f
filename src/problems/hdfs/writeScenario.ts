import { SCENARIO_SCHEMA_VERSION } from '../../engine/scenario/scenario.ts'
import { formatExactBinarySize } from '../../engine/text/binarySize.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { configOfHdfsSystem, type HdfsFileWriteParameters, placeHdfsFile } from './fileWrite.ts'

/** The simulated write stops after this many blocks, because further blocks would only repeat the same steps. */
export const MAX_SIMULATED_HDFS_BLOCKS = 64

const FILE = 'data.bin'

/** Returns, for each part of the exercise's answer, an expression that finds the step of the run that shows it. */
export const stepSelectorsByHdfsAnswerPart = (writer: string, blockCount: number) => ({
  start: `write @${writer}`,
  placement: `allocate ${writer}>namenode`,
  lastBlock: `allocated namenode>${writer}${blockCount > 1 ? ` #${blockCount}` : ''}`,
  blockCount: `complete ${writer}>namenode`,
  storage: `fileWritten(${FILE})`,
})

/** Returns the scenario that writes the file or, if the file has too many blocks, its first blocks. */
export function createFileWriteScenario(whole: HdfsFileWriteParameters) {
  const { blockBytes, writer, datanodes } = whole
  const fileBytes = Math.min(whole.fileBytes, MAX_SIMULATED_HDFS_BLOCKS * blockBytes)
  const { blockCount, lastBlockBytes, replicasPerBlock, storedBytes, blockAt } = placeHdfsFile({ ...whole, fileBytes })
  const [file, block, last, stored] = [fileBytes, blockBytes, lastBlockBytes, storedBytes].map(formatExactBinarySize)
  const written =
    fileBytes < whole.fileBytes
      ? `the first ${file} of a file of ${formatExactBinarySize(whole.fileBytes)}`
      : `a file of ${file}`
  const { replicas } = blockAt(0)
  const racks = new Set(datanodes.filter(({ name }) => replicas.includes(name)).map(({ rack }) => rack)).size
  const rackReason =
    racks > 1
      ? `They are in ${racks} racks, so the block survives a rack failure.`
      : 'If their rack fails, the block is unavailable.'
  const at = stepSelectorsByHdfsAnswerPart(writer, blockCount)
  return {
    schema: SCENARIO_SCHEMA_VERSION,
    lab: 'mapreduce',
    title: `${file} in blocks of ${block}`,
    network: { latency_ms: 1 },
    config: configOfHdfsSystem(whole),
    actions: [{ do: 'write', client: writer, file: FILE, bytes: fileBytes }],
    beats: [
      {
        at: at.start,
        label: 'Write',
        check: [{ path: 'event.node', equals: writer }],
        claim: `${writer === 'client' ? 'The client' : `Node [${writer}]`} writes ${written}. HDFS divides the file into *blocks of ${block}*.`,
      },
      {
        at: at.placement,
        label: 'Placement',
        check: [{ path: 'event.node', equals: 'namenode' }],
        claim: `The namenode *places the first block* on ${replicas.map((name) => `[${name}]`).join(', ')}. ${replicas.length > 1 ? rackReason : 'The block has no other replica.'}`,
      },
      {
        at: at.lastBlock,
        label: 'Last block',
        check: [{ path: 'event.node', equals: writer }],
        claim:
          lastBlockBytes < blockBytes
            ? `The last block has *only ${last}*, because the file ends there. HDFS does not fill the rest of the block.`
            : `The last block has *the full ${last}*, because the file size is a multiple of the block size.`,
      },
      {
        at: at.blockCount,
        label: 'Blocks',
        check: [
          { path: 'blocks.length', equals: blockCount },
          { path: `blocks.${blockCount - 1}.bytes`, equals: lastBlockBytes },
        ],
        claim: `The namenode closes the file. It has *${formatCount(blockCount, 'block')}*: ${file} divided by ${block}, rounded up.`,
      },
      {
        at: at.storage,
        label: 'Storage',
        check: [{ path: 'blocks.0.replicas', equals: replicas }],
        claim: `Each block has ${formatCount(replicasPerBlock, 'replica')}, so the datanodes store ${replicasPerBlock} × ${file} = *${stored}*.`,
      },
    ],
  }
}
