import { expect, it } from 'vitest'
import { solveTypedProblem } from '../../../src/problems/definition.ts'
import { PROBLEM_TYPES } from '../../../src/problems/problemTypes.ts'
import { expectReadableTexts } from './figureChecks.ts'
import { expectHeadlinesShown } from './keyStepChecks.ts'
import { expectStepsInRun, loadGenerator, testProblemType } from './support.ts'

type Parts = { agent: string; cpus: number; mem_gb: number }[]

function solve({ offer, replies, sent }: { offer: Parts; replies: Parts[]; sent: Parts }) {
  const total = (parts: Parts, kind: 'cpus' | 'mem_gb', agent?: string) =>
    parts.reduce((sum, part) => sum + (part.agent === (agent ?? part.agent) ? part[kind] : 0), 0)
  const allowed = replies.map((reply) =>
    reply.every(({ agent }) =>
      (['cpus', 'mem_gb'] as const).every((kind) => total(reply, kind, agent) <= total(offer, kind, agent)),
    ),
  )
  const nextCpus = total(offer, 'cpus') - total(sent, 'cpus')
  return {
    answer: { allowed, nextCpus },
    parts: [...allowed.map((isAllowed) => (isAllowed ? 'Yes' : 'No')), nextCpus],
  }
}

testProblemType('mesos-offers', solve, (problem) => {
  expect(new Set((problem.answer as { allowed: boolean[] }).allowed).size).toBe(2)
  for (const part of problem.parts) if (part.expected === 'No') expect(part.diagnose('Yes')).toBeDefined()
  expectHeadlinesShown(problem)
  for (const figure of [problem.draw(), problem.draw([])]) expectReadableTexts(figure, `seed ${problem.seed}`)
})

it('keeps the problems of released seeds', async () => {
  const generate = await loadGenerator('mesos-offers')
  const summarize = (parts: Parts) => parts.map(({ agent, cpus, mem_gb }) => `${agent} ${cpus}/${mem_gb}`).join(' + ')
  const problems = [1, 2, 3].map((seed) => generate(seed).given as { offer: Parts; replies: Parts[]; sent: Parts })
  expect(
    problems.map(({ offer, replies, sent }) => [offer, ...replies, sent].map(summarize).join('; ')),
  ).toMatchInlineSnapshot(`
    [
      "S2 8/10 + S3 6/16; ; S3 2/3 + S2 1/2; S2 8/10; S2 1/14; S3 3/1",
      "S1 5/16 + S2 5/14; S1 1/3 + S2 1/3; S2 2/18; S2 6/1; S1 4/3 + S1 2/2; S2 3/1",
      "S2 4/16 + S3 7/6; S3 1/3 + S2 1/3; S2 2/19; S1 2/1; ; S3 3/3",
    ]
  `)
})

const solveTyped = async (texts: Record<string, string>) =>
  solveTypedProblem(await PROBLEM_TYPES.find(({ id }) => id === 'mesos-offers').loadDefinition(), {
    offer: 'S1: 4 CPUs, 8 GB\nS2: 2 CPUs, 2 GB',
    replies: 'decline',
    sent: 'decline',
    ...texts,
  })

it.each([
  [{ replies: 'S1: 4 8; s1 5 1; S7: 1 CPU, 1 GB + S2: 1 CPU, 1 GB' }, [true, false, false], 6],
  [{ sent: 'S1: 4 8 + S2: 2 2' }, [true], 0],
  // The master does not offer CPUs without memory.
  [{ sent: 'S1: 1 CPU, 8 GB' }, [true], 2],
  [{ sent: 'S1: 9 CPUs, 1 GB' }, [true], 6],
])('solves the typed values %o', async (texts, allowed, nextCpus) => {
  const { problem } = await solveTyped(texts)
  expect(problem.answer).toEqual({ allowed, nextCpus })
  expectStepsInRun({ ...problem, type: 'mesos-offers', seed: 0 }, 'typed values')
})

it.each([
  ['offer', ''],
  ['offer', 'S1: 1 1; S1: 2 2'],
  ['replies', 'S1: 2 CPUs'],
  ['replies', 'S1: 0 CPUs, 1 GB'],
  ['sent', 'S1: 1.5 CPUs, 1 GB'],
])('refuses the field %s with the text "%s"', async (field, text) => {
  expect((await solveTyped({ [field]: text })).field).toBe(field)
})
