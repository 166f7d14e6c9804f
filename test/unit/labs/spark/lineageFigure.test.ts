import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { chooseClusterParts, layOutSparkNodes } from '../../../../src/labs/spark/layout/clusterRow.ts'
import { layOutDependencyArrows } from '../../../../src/labs/spark/layout/dependencyArrows.ts'
import { layOutLineage } from '../../../../src/labs/spark/layout/lineageLayout.ts'
import { choosePartitionCaption } from '../../../../src/labs/spark/layout/partitionNotes.ts'
import {
  buildLineageModel,
  buildLineageOfWholeRun,
  isReadFromCacheInStep,
} from '../../../../src/labs/spark/model/lineageModel.ts'
import {
  formatCombinedValues,
  formatRecordForFigure,
  formatRecordsAsLines,
  formatShuffleBlock,
} from '../../../../src/labs/spark/model/recordText.ts'
import { areStagesIndependent, describeStageProgress } from '../../../../src/labs/spark/model/stageHeaders.ts'
import { loadNarratedSparkProtocol } from '../../../../src/narration/spark/protocol.ts'
import { overlapArea, rectsOverlap } from '../../../../src/scene/graphics/geometry.ts'
import { publicScenario, read, recorded } from '../../../support/scenarios.ts'

const sparkProtocol = await loadNarratedSparkProtocol()

const DESKTOP = { width: 900, height: 340 }
const PHONE = { width: 366, height: 240 }
const pairs = (partitions) => `sc.parallelize([['a', 1], ['b', 2], ['a', 3], ['a long key', 4]], ${partitions})`

function recordProgram(program) {
  const document = { schema: 'clusterscope/1', lab: 'spark', title: 'a test', config: { executors: 3, program } }
  return recordScenario(read({ ...document, actions: [{ do: 'submit' }] }))
}

/** Records a scenario. `at` lays out the figure at a step, by default the last step. */
function recordScenario(scenario) {
  const recording = recorded(sparkProtocol, scenario)
  const outline = buildLineageOfWholeRun(recording.frame(recording.length))
  const at = (options = DESKTOP, step = recording.length) => {
    const model = buildLineageModel(recording.frame(step))
    const layout = layOutLineage(outline, model, options)
    return { model, layout, ...layOutDependencyArrows(layout, model) }
  }
  return { at, length: recording.length, recording }
}

const shownColumns = ({ slots }) => slots.filter(({ isFold }) => !isFold).map(({ columns }) => columns[0])

test('a note is inside its box only if the box is large', () => {
  const { at } = recordScenario(publicScenario('spark-reduce-by-key'))
  const { model, layout } = at({ width: 1240, height: 500, clusterParts: 'none' })
  expect(layout.hasNotesInBoxes).toBe(true)
  expect(choosePartitionCaption(model, layout, 0, 0)).toBe('task 0 ran on E1')
  expect(at(PHONE).layout.hasNotesInBoxes).toBe(false)
})

test('a box shows the first records and counts the others', () => {
  const partition = { count: 30, bytes: 0, sample: [['a', 1 / 3], ['b', ['c', 'd']], 'e'] }
  expect(formatRecordsAsLines(partition, 3)).toEqual({
    records: ['(a, 0.33)', '(b, [c, d])'],
    rest: expect.stringMatching(/28/),
  })
  expect(formatRecordsAsLines(partition, 1)).toEqual({ records: [], rest: expect.stringMatching(/30/) })
  expect(formatRecordsAsLines({ ...partition, count: 3 }, 3)).toEqual({ records: ['(a, 0.33)', '(b, [c, d])', 'e'] })
  expect(formatRecordForFigure(0.000123)).toBe('0.00012')
})

describe('the lineage graph', { tags: ['slow'] }, () => {
  test('marks each RDD when the program defines it, and none after the action', () => {
    const { at, length } = recordProgram(`const a = ${pairs(2)}\nconst b = a.groupByKey(2)\nb.count()`)
    const marked = Array.from({ length }, (_, step) => at(DESKTOP, step + 1).model.newestRdd)
    expect([...new Set(marked)].slice(-3)).toEqual([0, 1, undefined])
    expect(marked.at(-1)).toBeUndefined()
  })

  test('a union shifts the partitions of its second parent, and a shuffle connects all partitions', () => {
    const { at } = recordProgram(`const a = ${pairs(2)}\nconst b = ${pairs(1)}\na.union(b).groupByKey(2).count()`)
    const { arrows, files } = at()
    const links = arrows.map(
      ({ dependency, source, target }) => `${dependency.parent}.${source}>${target.rdd}.${target.partition}`,
    )
    const shuffle = [0, 1, 2].flatMap((source) => [`2.${source}>3.0`, `2.${source}>3.1`])
    expect(links).toEqual(['0.0>2.0', '0.1>2.1', '1.0>2.2', ...shuffle])
    expect(files.map(({ blocks }) => blocks.length)).toEqual([2, 2, 2])
  })

  test('the columns of a stage with two parent stages are next to each other', () => {
    const { at } = recordProgram(`${pairs(2)}.reduceByKey((a) => a).join(${pairs(2)}.partitionBy(2)).count()`)
    expect(at().layout.headers.map(({ stage }) => stage.id)).toEqual([0, 1, 2])
  })

  test('independent stages are above each other if the height allows it, and the join is between them', () => {
    const { at } = recordProgram(`${pairs(2)}.join(${pairs(2)}).count()`)
    const [left, right, joined] = at().layout.slots
    expect(right.x).toBe(left.x)
    expect(right.lane.headerTop).toBeGreaterThan(left.lane.bottom)
    expect(joined.x).toBeGreaterThan(left.x + left.width)
    expect(joined.lane.top).toBeCloseTo((left.lane.top + right.lane.top) / 2)

    const { layout, model } = at({ width: 900, height: 240 })
    expect(new Set(layout.slots.map(({ lane }) => lane)).size).toBe(1)
    const independent = layout.headers
      .slice(1)
      .map(({ previous, stage }) => areStagesIndependent(previous, stage, model.driver))
    expect(independent).toEqual([true, false])
  })

  test.each([
    ['a phone', { width: 374, height: 400 }],
    ['a short projector', { width: 860, height: 260 }],
  ])('on %s, a newly defined RDD is directly beside its parents', (_, size) => {
    const { at, length } = recordScenario(publicScenario('spark-dependencies'))
    const { layout, model } = Array.from({ length }, (_, step) => at(size, step)).find(
      ({ model }) => model.driver.rdds[model.newestRdd]?.name === 'counts',
    )
    const [parent, child] = ['pairs', 'counts'].map((name) =>
      layout.slots.find(({ rddId }) => model.driver.rdds[rddId]?.name === name),
    )
    expect(child.strip - parent.strip).toBe(1)
  })

  test('the executors appear only if they show messages, a cache or a failure, or if they are required', () => {
    const partsOfRun = (name, options) => {
      const { recording, length } = recordScenario(publicScenario(name))
      return [...new Set(Array.from({ length }, (_, step) => chooseClusterParts(recording.frame(step), options)))]
    }
    expect(partsOfRun('spark-reduce-by-key', { showsMessages: false })).toEqual(['none'])
    expect(partsOfRun('spark-reduce-by-key', { showsMessages: true })).toEqual(['none', 'messages'])
    expect(partsOfRun('spark-reduce-by-key', { showsMessages: true, isRequired: true })).toEqual(['messages'])
    expect(partsOfRun('spark-recovery', { showsMessages: false })).toEqual(['none', 'nodes'])
  })

  test('coalesce connects each partition with a group of partitions', () => {
    const { arrows } = recordProgram(`${pairs(3)}.coalesce(2).count()`).at()
    expect(arrows.map(({ source, target }) => `${source}>${target.partition}`)).toEqual(['0>0', '1>1', '2>1'])
  })

  test('a shuffle file shows its records if they fit, and counts equal records', () => {
    const shuffle = (operation) =>
      recordProgram(`sc.parallelize([['a', 1], ['a', 1], ['a', 1]], 1).${operation}.count()`)
    const textsOf = ({ at }) => [...at().model.shuffleFiles.values()][0].blocks.map(formatShuffleBlock)
    const grouped = shuffle('groupByKey()')
    expect(textsOf(grouped)).toEqual(['3 × (a, 1)'])
    expect(textsOf(shuffle('reduceByKey((a, b) => a + b)'))).toEqual(['(a, 3)'])
    expect(grouped.at().files[0].sheet).toBeDefined()
    expect(grouped.at({ width: 260, height: 240 }).files[0].sheet).toBeUndefined()
  })

  test.each([
    ['a phone', { width: 374, height: 400 }],
    ['a projector', { width: 860, height: 310 }],
  ])('when the map stage of a word count ends, %s shows the pairs in its shuffle files', (_, size) => {
    const { at, length } = recordScenario(publicScenario('spark-reduce-by-key'))
    const steps = Array.from({ length }, (_, step) => at(size, step))
    const { files } = steps.find(({ model }) => model.driver.stages[0]?.status === 'done')
    const pairsPerFile = files.map(({ sheet, blocks }) => sheet && blocks.filter(({ height }) => height >= 13).length)
    expect(pairsPerFile).toEqual([2, 2, 2])
  })

  test('a second job shows its skipped stage, and each result names its action', () => {
    const { at } = recordProgram(
      `const sums = ${pairs(3)}.reduceByKey((a, b) => a + b)\nsums.take(3)\nsums.take(0)\nsums.count()`,
    )
    const { layout, model } = at()
    expect(layout.headers.map(({ stage }) => stage.status)).toEqual(['skipped', 'done'])
    expect(model.results[0].call).toBe('sums.take(3)')
    expect(model.results[2]).toEqual({ call: 'sums.count()', value: '3' })
  })

  test('a cache does not divide the stage of a later job', () => {
    const { at } = recordProgram(`const a = ${pairs(3)}\nconst b = a.map((x) => x).cache()\nb.count()\nb.collect()`)
    expect(at().layout.headers.map(({ stage, columns }) => [stage.job, columns.length])).toEqual([[1, 2]])
  })

  test('a note says when a task reads a partition from the cache', () => {
    const { at, length } = recordProgram(`const a = ${pairs(1)}.cache()\na.count()\na.map((x) => x).collect()`)
    const notes = Array.from({ length }, (_, step) => {
      const { model, layout } = at(DESKTOP, step)
      return choosePartitionCaption(model, layout, 0, 0)
    })
    expect(notes).toContainEqual(expect.stringMatching(/^read from E\d’s cache/))
  })

  test('a long loop folds, and keeps the cached RDD that the current iteration reads', () => {
    const { at } = recordProgram(`const links = ${pairs(2)}.partitionBy(2).cache()
      let ranks = links.mapValues(() => 1)
      for (let i = 0; i < 8; i++) {
        const shares = links.join(ranks).map(([key]) => [key, 1])
        ranks = shares.reduceByKey((a, b) => a + b)
      }
      links.join(ranks).count()`)
    const { layout } = at()
    expect(layout.slots.some(({ isFold }) => isFold)).toBe(true)
    expect(shownColumns(layout).map(({ rdd }) => rdd.name)).toContain('links')
    const operationsAroundFirstJoin = (showsEveryRdd) =>
      shownColumns(at({ ...DESKTOP, focusRdd: 3, showsEveryRdd }).layout).map(({ operations }) => operations)
    expect(operationsAroundFirstJoin(false)).toContain('join, map')
    expect(operationsAroundFirstJoin(true)).toContain('join')
  })

  test('for random programs, the focus is visible, and no shapes overlap or leave the figure', async () => {
    const partitions = fc.constantFrom(1, 2, 3, 5, 12)
    const operation = fc.tuple(fc.nat(6), fc.nat(), fc.nat(), partitions, fc.boolean())
    const toLine = ([kind, first, second, count, hasAction], index) => {
      const [a, b] = [first, second].map((choice) => `r${choice % (index + 1)}`)
      const call = [
        pairs(count),
        `${a}.map((x) => x).filter(() => true)`,
        `${a}.reduceByKey((x) => x, ${count}).cache()`,
        `${a}.partitionBy(${count})`,
        `${a}.join(${b}, ${count}).reduceByKey((x) => x).mapValues(() => 1)`,
        `${a}.union(${pairs(2)})`,
        `${a}.mapValues(() => 2).cache()`,
      ][kind]
      return `const r${index + 1} = ${call}${hasAction ? `\nr${index + 1}.count()` : ''}`
    }
    const check = ({ model, layout, arrows, files }, { width, height }) => {
      const shapes = [
        ...layout.slots.flatMap(({ boxes }) => boxes),
        ...files.flatMap(({ blocks }) => blocks),
        ...layOutSparkNodes(['driver', 'E1', 'E2', 'E3'], layout.cluster).values(),
      ]
      expect(shapes.filter((a) => a.x < 0 || a.x + a.width > width + 0.01 || a.y + a.height > height)).toEqual([])
      expect(shapes.filter((a, i) => shapes.slice(i + 1).some((b) => rectsOverlap(a, b)))).toEqual([])
      const stripOf = (id) => layout.slots.find(({ columns }) => columns.some(({ rdd }) => rdd.id === id)).strip
      expect(arrows.filter(({ dependency, target }) => stripOf(dependency.parent) >= stripOf(target.rdd))).toEqual([])
      expect(arrows.filter(({ path }) => /NaN|undefined/.test(path))).toEqual([])
      const focused = layout.slots.find(({ columns }) =>
        columns.some(({ chain }) => chain.some(({ id }) => id === model.focus.rdd)),
      )
      expect(focused.isFold).toBe(false)
      expect(focused.boxes.map(({ partition }) => partition)).toContain(model.focus.partition)
    }
    await fc.assert(
      fc.property(fc.array(operation, { minLength: 1, maxLength: 8 }), (operations) => {
        const lines = [`const r0 = ${pairs(3)}`, ...operations.map(toLine), `r${operations.length}.collect()`]
        const { at, length } = recordProgram(lines.join('\n'))
        for (const size of [DESKTOP, PHONE, { width: 1300, height: 700 }])
          for (const share of [0, 0.3, 0.6, 1]) check(at(size, Math.floor(share * length)), size)
      }),
      { numRuns: 30 },
    )
  })
})

test('each written block has its own slot inside the partition that fetches it', () => {
  const { at } = recordScenario(publicScenario('spark-reduce-by-key'))
  const { model, layout, arrows } = at({ width: 1240, height: 500, clusterParts: 'none' })
  const files = [...model.shuffleFiles.values()]
  const slots = arrows
    .filter(({ dependency }) => dependency.kind === 'shuffle')
    .filter(({ source, target }) => files.find(({ task }) => task.partition === source).blocks[target.partition].count)
    .map(({ slot, target }) => ({ slot, box: layout.slots.at(-1).boxes[target.partition] }))
  expect(slots).toHaveLength(6)
  for (const { slot, box } of slots) {
    expect(overlapArea(slot, box)).toBeCloseTo(slot.width * slot.height)
    expect(slots.filter((other) => rectsOverlap(other.slot, slot))).toHaveLength(1)
  }
})

test('while one task has written its file, the rows without records fold, but the next stage keeps equal rows', () => {
  const { at, recording } = recordScenario(publicScenario('spark-reduce-by-key'))
  const { index } = recording.steps.find(({ kind, input }) => kind === 'timer' && input.kind === 'taskComputed')
  const size = { width: 1240, height: 500, clusterParts: 'none' }
  const heightsOf = ({ boxes }) => boxes.map(({ height }) => height)
  const [folded, final] = [at(size, index).layout, at(size).layout]
  const [full, ...empty] = heightsOf(folded.slots[0])
  expect(full).toBeGreaterThan(3 * (empty[0] + empty[1]))
  expect(folded.rows.at(-1).y + empty[1]).toBeCloseTo(final.rows.at(-1).y + final.rows.at(-1).height)
  expect(heightsOf(folded.slots.at(-1))).toEqual(heightsOf(final.slots[0]))
})

test('a program without RDDs has a layout without rows', () => {
  expect(recordProgram('const unused = 1').at().layout.rows).toEqual([])
})

test('a junction shows a sum only if the combined pair holds that sum', () => {
  const pairs = [4, 9].map((value) => ['a', value])
  const combined = (...sample) => formatCombinedValues(pairs, { count: sample.length, bytes: 0, sample })
  expect(combined(['a', 13])).toBe('4 + 9')
  expect(combined(['a', 9])).toBe('4, 9')
  expect(combined(...pairs)).toBeUndefined()
})

test('a stage counts a task as done as soon as the task’s note says that it ran', () => {
  const { at, recording } = recordScenario(publicScenario('spark-reduce-by-key'))
  const { index } = recording.steps.find(({ kind, input }) => kind === 'timer' && input.kind === 'taskComputed')
  const { model } = at(DESKTOP, index)
  expect(describeStageProgress(model.driver.stages[0], model.doneTasks)).toBe('1 of 3 tasks done')
})

test.each([
  ['spark-pagerank', true],
  ['spark-pagerank-no-cache', false],
])('in %s, a task takes the links from the cache: %s', { tags: ['slow'] }, (name, isCached) => {
  const { recording } = recordScenario(publicScenario(name))
  const models = recording.steps.slice(0, 120).map(({ index }) => buildLineageModel(recording.frame(index)))
  const { id } = models.at(-1).driver.rdds.find((rdd) => rdd.name === 'links')
  expect(models.some((model) => isReadFromCacheInStep(model, id, 0))).toBe(isCached)
})

test('the end of a job highlights every partition of its result', () => {
  const { model } = recordScenario(publicScenario('spark-pagerank')).at()
  expect(new Set([...model.tasksOfStep.values()].map(({ partition }) => partition))).toEqual(new Set([0, 1, 2]))
})
