import { formatCount } from '../../engine/text/plural.ts'
import type { ExerciseDefinition, SolvedProblem } from '../definition.ts'
import { createKnownMistakeExplainer, createNumberInput, type ProblemPart } from '../problem.ts'
import { jobSystem } from './jobSystem.ts'
import { describeMapOutputs, drawShuffleFigure } from './shuffleFigure.ts'
import type { JobSystem } from './shuffleTask.ts'
import { simulateWordCount, type WordCountAnswer } from './wordCountRun.ts'

/** Asks how many pairs each phase of a job produces. */
export const wordCountProblem: ExerciseDefinition<JobSystem> = {
  fields: jobSystem.fields,
  example: jobSystem.example,
  propose: jobSystem.propose,
  parse: jobSystem.parse,
  solve,
}

const PAIR_COUNT_INPUT = createNumberInput({ units: ['pair', 'record', 'tuple'] })

const nounForKeys = ({ text }: JobSystem) => (text ? 'word' : 'key')

function solve(job: JobSystem): SolvedProblem {
  const answer = simulateWordCount(job)
  const { totals, reduces } = answer
  const { text, combiner } = job
  const words = reduces.flatMap(({ output }) => output).map(([name, count]) => ({ name, count }))
  const givenText = text
    ? `A word count has one map task for each split. ${text.splits.map((split, i) => `Split ${i} is “${split}”.`).join(' ')}`
    : describeMapOutputs(job)
  const rules = [
    text &&
      `Map emits (word, 1) for each word, and ${text.words === 'plain' ? 'ignores' : 'keeps'} case and punctuation.`,
    combiner
      ? 'The combiner runs once on the whole output of each map task. Both the combiner and reduce add up the values of a key.'
      : 'The job has no combiner. Reduce adds up the values of a key.',
  ]
    .filter(Boolean)
    .join(' ')
  return {
    headline: `Count the pairs after each phase of a ${text ? 'word count' : 'job'} ${combiner ? 'with' : 'without'} a combiner.`,
    rules,
    hints: ['A combiner leaves one pair per key in each map task. Reduce leaves one pair per key in the whole job.'],
    prompt: `${givenText} Find the number of pairs that map emits, that the shuffle moves, and that reduce writes. ${rules}`,
    givenText,
    given: job,
    answer: totals,
    scenario: { ...answer.scenario, beats: createKeySteps(answer) },
    partsTitle: 'Pairs after each phase',
    parts: createParts(answer),
    worked: {
      headline: describeTotals(answer),
      results: {
        pairs: totals,
        words,
        combiner: combiner ? 'on' : 'off',
        savedPairs: totals.emitted - totals.shuffled,
        highestCount: Math.max(0, ...words.map(({ count }) => count)),
      },
      tables: answer,
      hidesFigure: true,
    },
    draw: (submitted) => drawShuffleFigure(job, submitted && reduces),
  }
}

function describeTotals({ job, totals: { emitted, shuffled, output } }: WordCountAnswer): string {
  const condition = job.combiner ? 'After the combiner' : 'Without a combiner'
  const results = `${job.text ? 'count' : 'sum'}${output === 1 ? '' : 's'}`
  return `Map emits ${formatCount(emitted, 'pair')}. ${condition}, *the shuffle moves ${formatCount(shuffled, 'pair')}*, and reduce writes the ${results} of ${formatCount(output, `distinct ${nounForKeys(job)}`)}.`
}

function createParts({ job, maps, totals: { emitted, shuffled, output } }: WordCountAnswer): ProblemPart[] {
  const noun = nounForKeys(job)
  const formatSum = (counts: readonly number[], total: number) =>
    counts.length > 1 ? `${counts.join(' + ')} = ${total}` : undefined
  return [
    {
      label: 'Pairs that map emits',
      input: PAIR_COUNT_INPUT,
      expected: emitted,
      working: formatSum(
        maps.map((map) => map.emitted.length),
        emitted,
      ),
      explanation: `Map emits ${formatCount(emitted, 'pair')}: one for each occurrence of a ${noun}.`,
      diagnose: createKnownMistakeExplainer([[shuffled, 'Count the pairs before the combiner runs.']]),
      at: 'mapsDone()',
    },
    {
      label: 'Pairs that the shuffle moves',
      input: PAIR_COUNT_INPUT,
      expected: shuffled,
      working: formatSum(
        maps.map(({ partitions }) => partitions.flat().length),
        shuffled,
      ),
      explanation: `The shuffle moves ${formatCount(shuffled, 'pair')}: ${job.combiner ? `one for each distinct ${noun} of each map task` : 'every pair that a map task emits'}.`,
      diagnose: createKnownMistakeExplainer([
        [emitted, 'You counted the pairs before the combiner runs. Each map task sends at most one pair for each key.'],
        [output, `You counted each ${noun} once. Pairs from different map tasks reach the reducer separately.`],
      ]),
      at: 'shuffleDone()',
    },
    {
      label: 'Pairs that reduce writes',
      input: PAIR_COUNT_INPUT,
      expected: output,
      explanation: `Reduce writes ${formatCount(output, 'pair')}: one for each distinct ${noun}.`,
      diagnose: createKnownMistakeExplainer([
        [shuffled, `You counted the input of reduce. Reduce merges all pairs of a ${noun} into one pair.`],
      ]),
      at: 'end',
    },
  ]
}

function createKeySteps({ job, maps, totals: { emitted, shuffled, output } }: WordCountAnswer) {
  const combined = job.combiner
    ? ` After the combiner, ${shuffled === 1 ? '1 pair remains' : `${shuffled} pairs remain`}.`
    : ''
  const mapChecks = [
    { path: 'counters.MAP_OUTPUT_RECORDS', equals: emitted },
    { path: 'counters.COMBINE_OUTPUT_RECORDS', equals: job.combiner ? shuffled : 0 },
  ]
  return [
    {
      at: 'submit client>master',
      label: 'Input splits',
      check: [{ path: 'blocks.length', equals: maps.length }],
      claim: `The input has *${formatCount(maps.length, 'split')}*. The master starts one map task for each split.`,
    },
    {
      at: 'mapsDone()',
      label: 'Map',
      check: mapChecks,
      claim: `Map has emitted *${formatCount(emitted, 'pair')}*${job.text ? ', one for each word' : ''}.${combined}`,
    },
    {
      at: 'shuffleDone()',
      label: 'Shuffle',
      check: mapChecks,
      claim: `The shuffle has moved ${formatCount(shuffled, 'pair')}, so that *all values of a key reach the same reducer*.`,
    },
    {
      at: 'end',
      label: 'Output',
      check: [{ path: 'counters.REDUCE_OUTPUT_RECORDS', equals: output }],
      claim: `Reduce has added up the values of each key. The output has *${formatCount(output, 'pair')}*, one for each distinct ${nounForKeys(job)}.`,
    },
  ]
}
