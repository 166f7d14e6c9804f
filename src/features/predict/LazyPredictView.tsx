import { type ComponentProps, useEffect, useState } from 'react'
import type { PredictView } from './PredictView.tsx'
import type { QuestionGenerator } from './question.ts'

type Props = Omit<ComponentProps<typeof PredictView>, 'questionGenerators'> & {
  loadQuestions: (() => Promise<{ questionGenerators: readonly QuestionGenerator[] }>) | undefined
}

/**
 * Loads Predict mode on demand. React.lazy is not used because it caches a failed load, so pressing Q again would not
 * retry.
 */
export function LazyPredictView({ loadQuestions, ...props }: Props) {
  const [loaded, setLoaded] = useState<
    { View: typeof PredictView; questionGenerators: readonly QuestionGenerator[] } | 'failed'
  >()
  useEffect(() => {
    Promise.all([import('./PredictView.tsx'), loadQuestions?.()]).then(
      ([module, labQuestions]) =>
        setLoaded({ View: module.PredictView, questionGenerators: labQuestions?.questionGenerators ?? [] }),
      () => setLoaded('failed'),
    )
  }, [loadQuestions])
  if (typeof loaded === 'object') return <loaded.View {...props} questionGenerators={loaded.questionGenerators} />
  return (
    <div className={props.sidebarClass}>
      {loaded && <p role="alert">Could not load the questions. Check your connection, then reload the page.</p>}
    </div>
  )
}
