import { use, useEffect, useState } from 'react'
import type { SharedLabViews } from '../../scene/sharedLabViews.ts'
import { getVisibleRun } from '../../store/activeLayer.ts'
import { useCurrentPanel } from '../../store/panel.ts'
import { mainSession, useLoadedRun, useSession } from '../../store/session/session.ts'
import { mainView } from '../../store/view.ts'
import { SharedLabViewsContext } from '../../ui/narration/useNodeChipStyle.ts'
import type { FeaturePropsBySlotName, RunPageFeature } from '../../ui/slots.tsx'
import type { PredictionQuizView } from './PredictionQuizView.tsx'
import type { LabQuizQuestionLoader, QuizQuestionGenerator } from './question.ts'

/** Predict mode: hides the steps after the current one, and asks the user what the next step does. */
export const predictionQuizFeature: RunPageFeature = {
  PageOverlay: PredictOverlay,
}

function PredictOverlay(props: FeaturePropsBySlotName['PageOverlay']) {
  return useSession(({ opened }) => opened?.frame.revealsFuture === false) && <LazyPredictView {...props} />
}

/**
 * Loads Predict mode on demand. React.lazy is not used because it caches a failed load, so pressing Q again would not
 * retry.
 */
function LazyPredictView(props: FeaturePropsBySlotName['PageOverlay']) {
  const loadQuestions = (use(SharedLabViewsContext) as (SharedLabViews & LabQuizQuestionLoader) | undefined)
    ?.loadQuestions
  const opened = useLoadedRun()
  const isCovered = useCurrentPanel(({ id }) => id !== undefined)
  const [loaded, setLoaded] = useState<
    { View: typeof PredictionQuizView; generators: readonly QuizQuestionGenerator[] } | 'failed'
  >()
  useEffect(() => {
    Promise.all([import('./PredictionQuizView.tsx'), loadQuestions?.()]).then(
      ([module, labQuestions]) =>
        setLoaded({ View: module.PredictionQuizView, generators: labQuestions?.default ?? [] }),
      () => setLoaded('failed'),
    )
  }, [loadQuestions])
  useEffect(watchPosedQuestion, [])
  if (isCovered || opened === undefined) return null
  if (typeof loaded === 'object')
    return <loaded.View {...props} opened={opened} questionGenerators={loaded.generators} />
  return (
    <div className={props.sidebarClass}>
      {loaded && <p role="alert">Could not load the questions. Check your connection, then reload the page.</p>}
    </div>
  )
}

/**
 * Closes the open question when the user moves to another step or run. This continues to work while a panel covers the
 * quiz. Returns a cleanup function, which also closes the question.
 */
function watchPosedQuestion(): () => void {
  const withdraw = () => mainView.setState({ posedQuestion: undefined })
  const unsubscribe = mainSession.subscribe(({ opened }, { opened: before }) => {
    const { posedQuestion } = mainView.getState()
    const isSameRun = opened?.recording === before?.recording
    if (posedQuestion === undefined || (isSameRun && opened?.cursor === before?.cursor)) return
    const questionStep = posedQuestion.guess === undefined ? getVisibleRun()?.frame.next?.index : opened?.cursor
    if (!isSameRun || questionStep !== posedQuestion.step) withdraw()
  })
  return () => {
    unsubscribe()
    withdraw()
  }
}
