import { useLayoutEffect, useMemo, useState } from 'react'
import { compareNumbers, distinctItems, isEmptyRecord } from '../../engine/text/collections.ts'
import { narrateStep } from '../../narration/stepSentence.ts'
import { currentKeyStepHeadline } from '../../store/player/keySteps.ts'
import { useNarratedRun } from '../../store/player/narratedRun.ts'
import { useSteppingMode } from '../../store/player/player.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../store/session/openRun.ts'
import { mainView, useIsPresenting, useView } from '../../store/view.ts'
import { askQuizQuestion, askQuizQuestionAboutNextStep, submitQuizAnswer } from './answerStore.ts'
import { limitQuizChoices, type QuizChoice, type QuizContext, type QuizQuestionGenerator } from './question.ts'
import { QUIZ_CHOICE_LETTERS, useQuizControls } from './quizControls.ts'
import { generateQuizQuestionForStep, selectStepsToAskAbout } from './selectQuestions.ts'
import { useStoredQuizAnswers } from './useStoredQuizAnswers.ts'

/** The current question and the state of the whole quiz. */
export type QuizState = ReturnType<typeof useQuiz>

export function useQuiz(opened: LoadedRun, labGenerators: readonly QuizQuestionGenerator[]) {
  const { recording, protocol, listing, isRecording, cursor, frame } = opened
  const { config } = scenarioOfCurrentBranch(opened)
  const context = useMemo((): QuizContext => {
    // The pseudocode shows the published algorithm. If the scenario runs different code, pass an empty listing, so that
    // no question is about a line of pseudocode.
    const hasModifiedCode = !isEmptyRecord((config as { code?: object }).code ?? {})
    return { recording, names: protocol, listing: hasModifiedCode ? [] : listing, config }
  }, [recording, protocol, listing, config])
  const quizSteps = useMemo(
    () => (isRecording ? [] : selectStepsToAskAbout(context, labGenerators)),
    [context, labGenerators, isRecording],
  )

  const posed = useView((view) => view.posedQuestion)
  const presenting = useIsPresenting()
  const isKeyStepMode = useSteppingMode() === 'keySteps'
  const answers = useStoredQuizAnswers(opened, context, labGenerators)
  const [isNarrowed, setNarrowed] = useState(false)
  const [highlighted, highlight] = useState<QuizChoice>()
  useLayoutEffect(askQuizQuestionAboutNextStep, [])

  // The headline of a key step may reveal what happens next. While such a headline is shown, a question appears only if
  // one was explicitly asked (`posed`).
  const step = posed?.step ?? (isKeyStepMode && currentKeyStepHeadline(opened) ? undefined : frame.next?.index)
  const question = useMemo(
    () => (step === undefined ? undefined : generateQuizQuestionForStep(step, context, labGenerators)),
    [step, context, labGenerators],
  )
  const all = question?.choices ?? []
  const choices = presenting || isNarrowed ? limitQuizChoices(all, QUIZ_CHOICE_LETTERS.length, step ?? 0) : all
  const guess = step === cursor ? all.find(({ label }) => label === posed?.guess) : undefined
  const isOpen = question !== undefined && guess === undefined
  const isPosed = posed !== undefined

  const { last } = (useNarratedRun() ?? opened).frame
  const isAnswered = last?.index === step && all.some(({ label }) => label === posed?.guess)
  const narration = useMemo(
    () => (isAnswered ? last && narrateStep(last, context.names) : undefined),
    [isAnswered, last, context],
  )
  const answered = answers.map((answer) => answer.question.step)
  const unanswered = quizSteps.filter((item) => !answered.includes(item) && !(isPosed && item === step))
  const next = unanswered.find((item) => item > cursor) ?? unanswered[0]
  const goToNextQuestion = next === undefined ? undefined : () => askQuizQuestion(recording, next)
  const choose = (choice: QuizChoice | undefined) => {
    if (isOpen && choice) submitQuizAnswer(recording, { question, choice })
    highlight(undefined)
  }
  useLayoutEffect(() => {
    const byLetter = (index: number) =>
      choices.length > QUIZ_CHOICE_LETTERS.length ? setNarrowed(true) : choose(choices[index])
    useQuizControls.setState({ choose: isOpen ? byLetter : undefined, goToNextQuestion })
    return () => useQuizControls.setState({}, true)
  })
  const narrationPrompt = narration ?? (isOpen && isPosed ? question.prompt : undefined)
  useLayoutEffect(() => {
    mainView.setState({ narrationPrompt })
    return () => mainView.setState({ narrationPrompt: undefined })
  }, [narrationPrompt])
  const steps = distinctItems([...quizSteps, ...answered]).sort(compareNumbers)
  return {
    context,
    question,
    /** Whether there is a question that the user has not answered yet. */
    isOpen,
    /**
     * Whether the question is shown above the figure, in place of the narration. This is false if the user has only
     * stepped forward; the narration then describes the last step.
     */
    isPosed,
    /** The user's choice. Undefined until the step has been played. */
    guess,
    choices,
    isNarrowed,
    /** The steps of the quiz, plus any other steps that the user has answered. */
    steps,
    answers,
    goToNextQuestion,
    highlight,
    /**
     * Returns the props that make an element a clickable choice. A hovered choice is highlighted in the list and in the
     * figure.
     */
    choiceProps: (choice: QuizChoice) => ({
      'data-pointed': choice === highlighted,
      onClick: () => choose(choice),
      onPointerEnter: () => highlight(choice),
      onPointerLeave: () => highlight(undefined),
    }),
    choose,
    setNarrowed,
  }
}
