import { useLayoutEffect, useMemo } from 'react'
import * as v from 'valibot'
import { serializeScenario } from '../../engine/scenario/parse.ts'
import { fnv1aHash } from '../../engine/text/fnv1aHash.ts'
import { writeToStorage } from '../../store/drafts/browserStorage.ts'
import { isAppCopyIframe, isEmbedded } from '../../store/embedded.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { setQuizAnswers, useQuizAnswers } from './answerStore.ts'
import type { QuizAnswer } from './answers.ts'
import type { QuizContext, QuizQuestionGenerator } from './question.ts'
import { generateQuizQuestionForStep } from './selectQuestions.ts'

const storedAnswersSchema = v.array(v.object({ step: v.pipe(v.number(), v.integer()), label: v.string() }))

const REFUSAL_NOTICE = {
  kind: 'info',
  title: 'The browser cannot store your answers',
  lines: ['You can go on, but a reload clears your score.'],
} as const

function readAnswers(key: string, context: QuizContext, generators: readonly QuizQuestionGenerator[]): QuizAnswer[] {
  try {
    return v.parse(storedAnswersSchema, JSON.parse(sessionStorage.getItem(key) ?? '[]')).flatMap(({ step, label }) => {
      const question = generateQuizQuestionForStep(step, context, generators)
      const choice = question?.choices.find((other) => other.label === label)
      return question && choice ? [{ question, choice }] : []
    })
  } catch {
    return []
  }
}

const NO_ANSWERS: readonly QuizAnswer[] = []

/** Returns the answers to the run's quiz. The tab stores them, so that they survive a reload or another run. */
export function useStoredQuizAnswers(
  opened: LoadedRun,
  context: QuizContext,
  generators: readonly QuizQuestionGenerator[],
): readonly QuizAnswer[] {
  const { recording, isRecording } = opened
  const scenario = scenarioOfCurrentBranch(opened)
  const key = useMemo(() => `clusterscope.predict.${fnv1aHash(serializeScenario(scenario))}`, [scenario])
  const answers = useQuizAnswers(recording)
  useLayoutEffect(() => {
    // An iframe shares the storage with its parent page.
    if (isEmbedded || isAppCopyIframe || isRecording) return
    if (answers === undefined) {
      const stored = readAnswers(key, context, generators)
      if (stored.length > 0) setQuizAnswers(recording, stored)
    } else {
      const stored = answers.map(({ question, choice }) => ({ step: question.step, label: choice.label }))
      writeToStorage(() => sessionStorage, key, JSON.stringify(stored), REFUSAL_NOTICE)
    }
  }, [answers, key, recording, isRecording, context, generators])
  return answers ?? NO_ANSWERS
}
