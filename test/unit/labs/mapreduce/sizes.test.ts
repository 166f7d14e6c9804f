import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { VERDICT_NOT_APPLICABLE } from '../../../../src/engine/checker/property.ts'
import { inputSplitRanges } from '../../../../src/engine/input/inputSplits.ts'
import { readRecordsOfSplit } from '../../../../src/engine/input/recordReader.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { validateScenario } from '../../../../src/engine/scenario/parse.ts'
import { type Scenario, toScenarioDocument } from '../../../../src/engine/scenario/scenario.ts'
import {
  configuredSplitBytes,
  countSplitsOfFiles,
  findSplitSizeForMapCount,
  minWorkerCountForActions,
  withWorkerCount,
} from '../../../../src/labs/mapreduce/jobSizes.ts'
import { planInputSplits } from '../../../../src/labs/mapreduce/model/inputSplits.ts'
import {
  createScenarioFromDroppedText,
  createScenarioFromText,
  truncateTextForJobFigure,
} from '../../../../src/labs/mapreduce/textScenario.ts'
import { getLoadedProtocol, scenarioFormats } from '../../../../src/narration/registry.ts'
import { type MapReduceConfig, workerConfigsOf } from '../../../../src/protocols/mapreduce/config.ts'
import { jobInputFiles } from '../../../../src/protocols/mapreduce/data/inputFiles.ts'
import { truncateLabel, wrapText } from '../../../../src/scene/graphics/fitText.ts'
import { publicScenario } from '../../../support/scenarios.ts'
import { recordJob, runOf } from './support.ts'

const filesOf = ({ config, files }: Scenario) => jobInputFiles(config as MapReduceConfig, files).map(({ data }) => data)

const wrapToColumns = (text: string, columns: number, maxLines: number) =>
  wrapText(text, 6 * columns, 10, maxLines, 'code')

describe('the number of mappers', () => {
  const files = fc.array(
    fc
      .array(fc.integer({ min: 1, max: 40 }), { minLength: 1, maxLength: 12 })
      .map((lengths) => lengths.map((length) => `${'x'.repeat(length)}\n`).join('')),
    { minLength: 1, maxLength: 4 },
  )

  test('the planned splits equal the splits that the master creates', { tags: ['slow'] }, () => {
    for (const name of ['mapreduce-word-count', 'mapreduce-block-boundary', 'mapreduce-text-file']) {
      const { recording, config } = runOf(name)
      const client = recording.stateAt('client', 0)
      const master = recording.stateAt('master', recording.length)
      if (client?.role !== 'client' || master?.role !== 'master') throw new Error('other roles')
      expect(planInputSplits(client.input, config)).toEqual(
        master.job?.maps.map(({ split: { file, offset, length } }) => ({ file, offset, length })),
      )
    }
  })

  test('increasing or decreasing it picks the nearest number that gives every map task a line', async () => {
    const hasLines = (texts: readonly string[], size: number) =>
      texts.every((text) => {
        const ranges = inputSplitRanges(text.length, size)
        return (
          ranges.length === 1 ||
          ranges.every(
            (range) => readRecordsOfSplit({ ...range, fileBytes: text.length }, text.slice(range.offset)).length > 0,
          )
        )
      })
    await fc.assert(
      fc.property(files, fc.integer({ min: 1, max: 500 }), (texts, size) => {
        const now = countSplitsOfFiles(texts, size)
        const bytes = texts.reduce((sum, { length }) => sum + length, 0)
        const counts = Array.from({ length: 50 }, (_, i) => i + 1).filter((count) => {
          const part = Math.ceil(bytes / count)
          return countSplitsOfFiles(texts, part) === count && hasLines(texts, part)
        })
        const [more, fewer] = [
          findSplitSizeForMapCount(texts, now + 1, 'more'),
          findSplitSizeForMapCount(texts, now - 1, 'fewer'),
        ].map((size) => {
          if (size === undefined) return undefined
          expect(hasLines(texts, size)).toBe(true)
          return countSplitsOfFiles(texts, size)
        })
        if (more !== undefined) expect(more).toBeGreaterThan(now)
        if (fewer !== undefined) expect(fewer).toBeLessThan(now)
        for (const count of counts) {
          if (count > now) expect(more).toBeLessThanOrEqual(count)
          if (count < now) expect(fewer).toBeGreaterThanOrEqual(count)
        }
      }),
    )
  })

  test('workers that an action names cannot be removed', () => {
    expect(minWorkerCountForActions(publicScenario('mapreduce-worker-fails'))).toBe(3)
    expect(minWorkerCountForActions(publicScenario('mapreduce-hdfs-silent'))).toBe(5)
    expect(minWorkerCountForActions(publicScenario('mapreduce-word-count'))).toBe(1)
  })

  test('workers are added and removed at the end of the list, with unique names', () => {
    const { config } = runOf('mapreduce-text-file')
    const names = (count: number) => workerConfigsOf(withWorkerCount(config, count)).map(({ name }) => name)
    expect(names(4)).toEqual(['w1', 'w2', 'w3', 'w4'])
    expect(names(8)).toEqual(['w1', 'w2', 'w3', 'w4', 'w5', 'w6', 'w7', 'w8'])
    expect(withWorkerCount({ ...config, workers: 6 }, 9).workers).toBe(9)
  })
})

describe('the user’s own text', () => {
  const accepted = (scenario: Scenario) => {
    const checked = validateScenario(toScenarioDocument(scenario), scenarioFormats)
    return checked.ok ? [] : checked.errors
  }

  test('runs on a suitable cluster if no scenario is open', () => {
    const scenario = createScenarioFromText('words.txt', 'some words and some more words', undefined)
    expect(accepted(scenario)).toEqual([])
    const { recording } = recordJob(scenario)
    const { verdicts } = recording.frame(recording.length)
    expect(verdicts.filter((verdict) => !verdict.holds && verdict !== VERDICT_NOT_APPLICABLE)).toEqual([])
  })

  test('keeps the open scenario’s cluster, actions and number of splits, and takes a similar time', () => {
    const open = publicScenario('mapreduce-worker-fails')
    const text = 'one two three four five six seven eight nine ten\n'.repeat(200)
    const scenario = createScenarioFromText('numbers.txt', text, open)
    expect(accepted(scenario)).toEqual([])
    const config = scenario.config as MapReduceConfig
    expect(countSplitsOfFiles(filesOf(scenario), config.split_bytes as number)).toBe(4)
    expect(scenario.actions).toEqual(open.actions)
    const before = simulate(getLoadedProtocol('mapreduce'), open).time_us
    expect(simulate(getLoadedProtocol('mapreduce'), scenario).time_us).toBeLessThan(3 * before)
  })

  test.each([
    'mapreduce-hdfs-write',
    'mapreduce-hdfs-append',
    'mapreduce-hdfs-silent',
    'mapreduce-average',
    'mapreduce-pairs',
  ])('is counted regardless of the open scenario: %s', (open) => {
    const scenario = createScenarioFromDroppedText('own', 'a rose is a rose\nis a rose', publicScenario(open), true)
    expect(accepted(scenario)).toEqual([])
    const { output } = simulate(getLoadedProtocol('mapreduce'), scenario) as unknown as {
      output: { pairs: unknown[] }[]
    }
    expect(output.flatMap(({ pairs }) => pairs)).toEqual(
      expect.arrayContaining([
        ['a', 3],
        ['rose', 3],
        ['is', 2],
      ]),
    )
  })

  test('is split so that every map task gets a line', () => {
    const splits = (text: string) => {
      const scenario = createScenarioFromText('own', text, undefined)
      return countSplitsOfFiles(filesOf(scenario), configuredSplitBytes(scenario.config as MapReduceConfig))
    }
    expect(splits('a rose is a rose is a rose')).toBe(1)
    expect(splits('one line that is much longer than others\na\nb\n')).toBe(2)
    expect(splits('a rose\nis a\nrose is\na rose')).toBe(3)
    expect(splits('a rose is\n'.repeat(100))).toBe(4)
  })

  test('is shortened to its first lines if it is too long to step through', () => {
    expect(truncateTextForJobFigure('one two\n'.repeat(3))).toBe('one two\n'.repeat(3))
    expect(truncateTextForJobFigure('one two\n'.repeat(1000))).toMatch(/^(one two\n){100,}one two$/)
    expect(truncateTextForJobFigure('Wörter '.repeat(1000))).toMatch(/^(Wörter ){100,}Wörter$/)
  })

  test('is accepted even if it is empty or has no line break', () => {
    for (const text of ['', 'word', 'ä ö ü']) {
      const scenario = createScenarioFromText('own', text, publicScenario('mapreduce-word-count'))
      expect(accepted(scenario)).toEqual([])
    }
  })
})

describe('text in the figure', () => {
  test('wraps between words and at line breaks, and ends in an ellipsis if it does not fit', () => {
    expect(wrapToColumns('a rose is\na rose', 10, 3)).toEqual(['a rose is', 'a rose'])
    expect(wrapToColumns('to be or not to be', 8, 3)).toEqual(['to be or', 'not to', 'be'])
    expect(wrapToColumns('to be or not to be', 8, 2)).toEqual(['to be or', 'not to…'])
    expect(wrapToColumns('abcdefghij', 4, 3)).toEqual(['abcd', 'efgh', 'ij'])
    expect(wrapToColumns('', 8, 2)).toEqual([''])
  })

  test('never exceeds the given width or number of lines', async () => {
    await fc.assert(
      fc.property(
        fc.string(),
        fc.integer({ min: 1, max: 30 }),
        fc.integer({ min: 1, max: 5 }),
        (text, wide, maxLines) => {
          const lines = wrapToColumns(text, wide, maxLines)
          expect(lines.length).toBeLessThanOrEqual(maxLines)
          for (const line of lines) expect(line.length).toBeLessThanOrEqual(wide)
        },
      ),
    )
  })

  test('is truncated with an ellipsis, without splitting a character', () => {
    expect(truncateLabel('part 0', 6)).toBe('part 0')
    expect(truncateLabel('part 10', 6)).toBe('part …')
    expect(truncateLabel('👍👍👍', 2)).toBe('👍…')
  })
})
