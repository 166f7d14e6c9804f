import { isNotUndefined } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { ThreadsConfig } from '../../../protocols/threads/config.ts'
import { ThreadsSnapshot } from '../../../protocols/threads/snapshot.ts'
import { SHARED_MEMORY_ADDRESS } from '../../../protocols/threads/state.ts'
import { nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import type { LabStory, StoryStep, StoryValue, SuggestedChange } from '../../story/labStory.ts'
import { countReading, textReading } from '../../story/outcome.ts'
import { createStartStep, eventAt, stepOfFirstChange } from '../../story/storyParts.ts'
import { describeMemoryAccess } from '../memoryAccessText.ts'
import {
  CORRECT_THREAD_VARIANTS,
  describeThreadsEnding,
  explainThreadBlocking,
  explainThreadViolation,
  type FinishedThreadsRun,
} from './ending.ts'

export const threadsStory: LabStory<FinishedThreadsRun> = {
  keySteps,
  outcome: measureThreadsOutcome,
  workloadActions: ['run', 'chance'],
  nameNode: (node) => (node === SHARED_MEMORY_ADDRESS ? ['the shared memory'] : say`thread ${nodeInSentence(node)}`),
  suggest,
}

function measureThreadsOutcome(
  run: FinishedThreadsRun,
  invariants: readonly StoryValue<FinishedThreadsRun>[],
): StoryValue<FinishedThreadsRun>[] {
  const { end, recording } = run
  const snapshot = new ThreadsSnapshot(end)
  const { threads, blockedForever, violators, memory } = snapshot
  const { program, variant, without } = memory.setup
  const { reading, isBad, outcome } = describeThreadsEnding(snapshot)
  const isCorrect = variant === CORRECT_THREAD_VARIANTS[program][0] && without.length === 0
  const finished = threads.filter(({ state }) => state.phase === 'done')
  return [
    {
      id: 'result',
      label: 'Result',
      about: 'request',
      reading: textReading(reading),
      fullText: outcome,
      isBad,
      evidence: violators,
      explain(causes) {
        const isCausedByDisabledLine = causes.some(({ change }) => change.settings?.includes('without'))
        const { detail, ...ending } = describeThreadsEnding(snapshot, isCausedByDisabledLine)
        const stuck = recording.steps.findLast(({ node }) => blockedForever.includes(String(node)))
        const failure = stuck ?? run.facts('violationCaused')?.[0]?.step
        return { ...ending, detail, mechanisms: eventAt(failure?.index, detail) }
      },
    },
    ...(program === 'counter'
      ? [{ id: 'counter', label: 'Counter', reading: countReading(Number(memory.cells.counter?.value)) }]
      : []),
    { id: 'finished', label: 'Threads finished', reading: countReading(finished.length, threads.length) },
    {
      id: 'blocked',
      label: 'Threads blocked forever',
      reading: countReading(blockedForever.length),
      isBad: blockedForever.length > 0,
      isDetail: true,
      evidence: blockedForever,
      explain: blockedForever.length > 0 && violators.length > 0 ? () => explainThreadBlocking(snapshot) : undefined,
    },
    {
      id: 'guarantee',
      label: 'Other interleavings',
      reading: textReading(isCorrect ? 'All correct' : 'No guarantee'),
      isDetail: true,
    },
    // The result already tells every failure, and gives its mechanism.
    ...invariants.map((value) => ({ ...value, explain: undefined })),
  ]
}

function keySteps(run: FinishedThreadsRun): StoryStep[] {
  const { recording, changes } = run
  const { threads, code } = new ThreadsSnapshot(run.end)
  const scheduled = [...changes.slice(0, 1), ...changes.slice(-2)].flatMap(
    ({ step: { index, node, before }, action }) => {
      const line = action.do === 'run' && before?.role === 'thread' && code.lineAt(before)
      if (!line || node === null) return []
      return {
        step: index,
        label: `${node} runs`,
        headline: say`Thread ${nodeInSentence(node)} is scheduled, so it runs its next line, “${line.text.trim()}”.`,
      }
    },
  )
  const violationStep = run.facts('violationCaused')?.[0]?.step.index
  const violation = violationStep && explainThreadViolation(new ThreadsSnapshot(recording.frame(violationStep)))
  const accesses = (run.facts('accessAnswered') ?? []).filter(({ step }) => step.index >= stepOfFirstChange(run))
  const blocks = accesses.filter(({ fact }) => fact.answer.waits)
  const chosen = violationStep
    ? accesses.filter(({ step }) => step.index < violationStep).slice(-3)
    : [accesses[0], blocks[0], accesses.find(({ fact }) => fact.answer.woken.length > 0), blocks.at(-1) ?? accesses[1]]
  return [
    createStartStep(
      say`The program has ${formatCount(threads.length, 'thread')}. The scheduler can switch between them after any line, so many interleavings are possible.`,
    ),
    ...(violation
      ? [
          {
            step: violationStep,
            label: 'Error',
            headline: say`${wrongValueInSentence(violation.outcome)}, because ${violation.detail}.`,
          },
        ]
      : []),
    ...scheduled,
    ...chosen.filter(isNotUndefined).map(({ fact, step }) => {
      const thread = step.node as string
      return {
        step: step.index,
        label: fact.answer.waits ? `${thread} blocks` : `${thread}: ${fact.access.op}`,
        headline: say`Thread ${nodeInSentence(thread)} ${describeMemoryAccess(fact, thread)}.`,
      }
    }),
  ]
}

function suggest({ end }: FinishedThreadsRun): SuggestedChange<ThreadsConfig> | undefined {
  const { ready, memory, code, killed } = new ThreadsSnapshot(end)
  const { program, variant } = memory.setup
  if (ready.length > 0 && memory.scheduler === 'hand')
    return {
      question: 'How does the program end if the scheduler chooses?',
      label: 'Run at random',
      measure: 'result',
      actions: [{ do: 'chance' }],
    }
  const [correct] = CORRECT_THREAD_VARIANTS[program]
  const other = variant === correct ? Object.keys(code.program.variants)[0] : correct
  if (other === undefined || killed.length > 0) return undefined
  return {
    question: `How does the run end with the variant “${code.program.variants[other]}”?`,
    label: 'Switch the variant',
    measure: 'result',
    config: { variant: other },
  }
}
