import * as v from 'valibot'
import { validateScenario } from '../../engine/scenario/parse.ts'
import { type Scenario, toScenarioDocument } from '../../engine/scenario/scenario.ts'
import { findByName } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { errorIfTooManyBlocksForBrowser } from '../../protocols/hdfs/validateLargeFiles.ts'
import { type MapReduceScenario, mapReduceConfigSchema, workerConfigsOf } from '../../protocols/mapreduce/config.ts'
import { mapReduceScenarioFormat } from '../../protocols/mapreduce/format.ts'
import type { ProblemFieldReader, ProblemFieldTexts } from '../definition.ts'
import type { SystemDefinition } from '../system.ts'
import { configOfHdfsSystem, type HdfsSystem } from './fileWrite.ts'
import {
  formatDatanodesInRacks,
  formatRacksBriefly,
  groupDatanodesByRack,
  parseDatanodesInRacks,
} from './typedRacks.ts'
import { formatByteSizeForInput, parseByteSizeInput } from './typedSizes.ts'
import { withWorkersOfFrame } from './withWorkersOfFrame.ts'

const MAX_BLOCK_BYTES = 2 ** 30
const REPLICATION = { min: 1, max: 10 }

export const hdfsSystem = {
  fields: {
    racks: { label: 'Racks and datanodes', width: 220 },
    block: { label: 'Block size', width: 100, fallback: '64 MB' },
    replication: { label: 'Replication factor', range: REPLICATION, fallback: '3' },
  },
  help: 'Write “3 × 2” for 3 racks of 2 datanodes, or name the datanodes of each rack: “a, b; c, d”.',
  // Stored lectures whose screens have no values show this cluster.
  example: { racks: '3 × 2', block: '64 MB', replication: '3' },
  parse: (fields: ProblemFieldReader): HdfsSystem => ({
    blockBytes: fields.read('block', (text) => parseByteSizeInput(text, MAX_BLOCK_BYTES)),
    replication: fields.integer('replication', REPLICATION.min, REPLICATION.max),
    datanodes: fields.read('racks', parseDatanodesInRacks),
  }),
  describe({ datanodes }: HdfsSystem): string {
    const rackCount = Object.keys(groupDatanodesByRack(datanodes)).length
    return `Cluster of ${formatCount(datanodes.length, 'datanode')} in ${formatCount(rackCount, 'rack')}`
  },
  readScenario(scenario: Scenario): ProblemFieldTexts | undefined {
    const { config } = scenario as MapReduceScenario
    if (config.input !== undefined) return undefined
    const system = {
      datanodes: workerConfigsOf(config),
      blockBytes: config.block_bytes,
      replication: config.replication,
    }
    const racks = formatRacksBriefly(system.datanodes)
    const parsed = parseDatanodesInRacks(racks)
    if (!parsed.ok || formatRacksBriefly(parsed.value) !== racks) return undefined
    return { ...formatHdfsSystem(system), racks }
  },
  applyFrame: withWorkersOfFrame,
  applyToScenario(scenario: Scenario, system: HdfsSystem): Scenario {
    const { config, schema, lab, seed, network, without, instead } = scenario as MapReduceScenario
    const before = workerConfigsOf(config)
    // The old list also has the names of the racks, and the order in which the datanodes take turns.
    const workers =
      formatDatanodesInRacks(before) === formatDatanodesInRacks(system.datanodes)
        ? config.workers
        : system.datanodes.map((datanode) => ({ ...(findByName(before, datanode.name) ?? before.at(-1)), ...datanode }))
    const changed = { ...scenario, config: { ...config, ...configOfHdfsSystem(system), workers } }
    const document = toScenarioDocument(changed)
    const fits =
      validateScenario(document, { [lab]: mapReduceScenarioFormat }).ok &&
      errorIfTooManyBlocksForBrowser(changed.actions, system.blockBytes) === undefined
    if (fits) return changed
    const { heartbeat_s, timeout_s } = config
    const write = { do: 'write', client: 'client', file: 'book.txt', bytes: sizeWithHalfLastBlock(system, 3) }
    return {
      schema,
      lab,
      title: hdfsSystem.describe(system),
      summary: 'The client writes one file. Add a file or a datanode, or click a block, a datanode or a rack.',
      seed,
      network,
      config: v.parse(mapReduceConfigSchema, { ...configOfHdfsSystem(system), heartbeat_s, timeout_s }),
      actions: [write],
      expect: [],
      ...(without && { without }),
      ...(instead && { instead }),
    }
  },
} satisfies SystemDefinition<HdfsSystem>

/** Returns a file size that shows that a block takes only the space of its data. */
export const sizeWithHalfLastBlock = ({ blockBytes }: HdfsSystem, blockCount: number): number =>
  Math.ceil((blockCount - 0.5) * blockBytes)

export const formatHdfsSystem = ({ datanodes, blockBytes, replication }: HdfsSystem): ProblemFieldTexts => ({
  racks: formatDatanodesInRacks(datanodes),
  block: formatByteSizeForInput(blockBytes),
  replication: String(replication),
})
