import { expect, it } from 'vitest'
import { gradeProblemAnswers } from '../../../src/problems/marking.ts'
import { parseStudentAnswer } from '../../../src/problems/parseEntry.ts'
import type { PracticeProblem } from '../../../src/problems/problem.ts'
import { expectReadableTexts, textsOf } from './figureChecks.ts'
import { expectHeadlinesShown } from './keyStepChecks.ts'
import { loadGenerator, testProblemType } from './support.ts'
import { enter, solveTyped } from './typedValues.ts'

const TYPE = 'mapreduce-crash'

interface Given {
  maps: number
  crashed: string
  round: number
  tasks: { id: string; kind: string; index: number; state: string; worker?: string; round?: number }[]
}

/** The rule of the MapReduce paper, section 3.3. */
function solve({ maps, crashed, tasks }: Given) {
  const lost = tasks.filter(({ worker, kind, state }) => worker === crashed && (kind === 'map' || state === 'running'))
  const indexesOf = (wanted: string) => lost.filter(({ kind }) => kind === wanted).map(({ index }) => index)
  const mapAttemptCount = maps + indexesOf('map').length
  return {
    answer: { repeated: lost.map(({ id }) => id), mapAttemptCount },
    parts: [indexesOf('map'), indexesOf('reduce'), mapAttemptCount],
  }
}

function expectClearProblem(problem: PracticeProblem): void {
  const { tasks, round } = problem.given as Given
  const name = problem.prompt
  for (const task of tasks) expect(task.state === 'running', name).toBe(task.round === round)
  expectHeadlinesShown(problem)
  for (const figure of [problem.draw(), problem.draw([])]) expectReadableTexts(figure, name)
  expect(JSON.stringify(textsOf(problem.draw()))).not.toMatch(/→|HDFS/)
}

testProblemType<Given>(TYPE, solve, (problem) => {
  expectClearProblem(problem)
  const { tasks, crashed } = problem.given as Given
  const states = tasks.filter(({ worker }) => worker === crashed).map(({ kind, state }) => `${state} ${kind}`)
  expect(['done map,running map', 'done map,done reduce,running reduce']).toContain([...new Set(states)].join())
})

it.each([
  [2, 1, 1],
  [2, 16, 12],
  [3, 4, 5],
  [8, 3, 12],
  [8, 16, 1],
])(
  'agrees with the paper for %i workers, %i map and %i reduce tasks',
  { tags: ['slow'] },
  async (workers, maps, reducers) => {
    let solved = 0
    for (let round = 1; round <= Math.ceil(maps / workers) + Math.ceil(reducers / workers); round++)
      for (const crashed of ['w1', `Worker ${workers}`]) {
        const texts = Object.entries({ workers, maps, reducers, crashed, round }).map(([key, value]) => [
          key,
          `${value}`,
        ])
        const { problem, error } = await enter(TYPE, Object.fromEntries(texts))
        if (error) expect(error).toContain(`runs no task in round ${round}`)
        else {
          expect(problem.answer, problem.prompt).toEqual(solve(problem.given as Given).answer)
          expectClearProblem({ ...problem, type: TYPE, seed: 0 })
          solved++
        }
      }
    expect(solved).toBeGreaterThan(1)
  },
)

it('explains the first task that the student got wrong', async () => {
  const problem = await solveTyped(TYPE, { workers: '2', maps: '2', reducers: '5', crashed: 'w1', round: '3' })
  const diagnose = (...entries: string[]) => {
    const values = entries.map((text, i) => {
      const parsed = parseStudentAnswer(problem.parts[i], text)
      return parsed.ok ? parsed.value : undefined
    })
    return gradeProblemAnswers(problem, values).parts.map(({ isCorrect, diagnosis }) => isCorrect || diagnosis)
  }
  expect(diagnose('M0', 'reduce task 2', '3 attempts')).toEqual([true, true, true])
  expect(diagnose('none', 'r0, r2', '2')).toEqual([
    'Task m0 had finished, but its output was only on the local disk of worker w1.',
    'Task r0 had finished, and HDFS has a replica of its output on another worker.',
    'A map task that runs again has two attempts. Count both.',
  ])
  expect(diagnose('m0 and m1', 'r2, r4', '1')).toEqual([
    'Task m1 ran on worker w2, which has not crashed, so its work is not lost.',
    'Task r4 has not started yet, so it runs only once.',
    'Also count the first attempt of every map task.',
  ])
})

it.each([1, 2, 4821])('keeps the problem of seed %i', async (seed) => {
  const { prompt, answer } = (await loadGenerator(TYPE))(seed)
  expect({ prompt, answer }).toMatchSnapshot()
})
