import { readRecordsOfSplit } from '../../engine/input/recordReader.ts'
import type { ByteString } from '../../engine/input/utf8.ts'
import { encodeUtf8 } from '../../engine/input/utf8.ts'
import { executeMapTask, type JobProcessingOptions } from '../../protocols/mapreduce/data/taskExecution.ts'
import { chartAxisFromZero, defineLineChart, log10ChartAxis } from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import type { YieldToEventLoop } from '../experiment.ts'
import { defineIntegerParameter } from '../parameters.ts'

const WITH = { name: 'with combiner', label: 'With a combiner' }
const WITHOUT = { name: 'without', label: 'Without a combiner' }
/** The number of input sizes at which the shuffled bytes are measured. Each gives one point of the chart. */
const POINTS = 12

/**
 * Measures how many bytes a combiner saves by summing each map task's counts before the shuffle (MapReduce paper, OSDI
 * 2004, section 4.3). It uses the map and combine functions of the MapReduce lab, and counts bytes like Hadoop's
 * REDUCE_SHUFFLE_BYTES counter.
 */
export default defineExperiment({
  name: 'mapreduce/combiner',
  title: 'How much a combiner saves',
  summary: 'The number of bytes shuffled in a word count, with and without a combiner.',
  parameters: [
    {
      kind: 'file',
      name: 'file',
      meaning: 'The text file whose words are counted.',
      default: 'texts/declaration.txt',
      options: ['texts/declaration.txt', 'texts/sonnets.txt'],
    },
    defineIntegerParameter('splits', 'Number of input splits. One map task processes each split.', 4, 1000),
    defineIntegerParameter('reducers', 'Number of reducers. Each reducer fetches data from every map task.', 3, 100),
  ],
  figures: { bytesWith: 'Bytes shuffled with a combiner.', bytesWithout: 'Bytes shuffled without a combiner.' },
  charts: [
    defineLineChart(
      'Bytes shuffled vs. input size',
      chartAxisFromZero('Input size (bytes)'),
      chartAxisFromZero('Bytes shuffled'),
      [WITH.name, WITHOUT.name],
    ),
  ],
  sweeps: [
    {
      title: 'Bytes shuffled vs. number of input splits',
      parameter: 'splits',
      values: [1, 2, 5, 10, 20, 50, 100, 200],
      figures: [
        { figure: 'bytesWith', ...WITH },
        { figure: 'bytesWithout', ...WITHOUT },
      ],
      x: log10ChartAxis('Input splits'),
      y: chartAxisFromZero('Bytes shuffled'),
      reference: [],
    },
  ],
  async run(values, yieldControl, control) {
    const text = encodeUtf8((await control.read?.(values.file)) ?? '')
    const { splits, reducers } = values
    const curves = [true, false].map((combines) => ({
      ...(combines ? WITH : WITHOUT),
      points: [[0, 0]] as [number, number][],
    }))
    for (let point = 1; point <= POINTS; point++) {
      const part = text.slice(0, Math.round((text.length * point) / POINTS))
      for (const [i, { points }] of curves.entries()) {
        const shape: JobProcessingOptions = { map: 'words', combiner: i === 0, partitioner: 'hash', reducers }
        points.push([part.length, await fetchedBytes(part, splits, shape, yieldControl, point / POINTS)])
      }
    }
    const [bytesWith, bytesWithout] = curves.map(({ points }) => points.at(-1)?.[1] ?? 0) as [number, number]
    return { summary: { bytesWith, bytesWithout }, series: curves }
  },
})

/** Returns the bytes that all reducers fetch when the text is divided into equal splits. */
async function fetchedBytes(
  text: ByteString,
  splits: number,
  shape: JobProcessingOptions,
  yieldControl: YieldToEventLoop,
  share: number,
): Promise<number> {
  const start = (split: number) => Math.floor((text.length * split) / splits)
  let bytes = 0
  for (let i = 0; i < splits; i++) {
    const [offset, end] = [start(i), start(i + 1)]
    const records = readRecordsOfSplit({ offset, length: end - offset, fileBytes: text.length }, text.slice(offset))
    for (const { fileBytes } of executeMapTask(records, shape).report.partitions) bytes += fileBytes
    await yieldControl(share)
  }
  return bytes
}
