import { type ComponentProps, useEffect, useState } from 'react'
import type { Asker } from '../../scene/predict/question.ts'
import type { Predict } from './Predict.tsx'

type Props = Omit<ComponentProps<typeof Predict>, 'askers'> & {
  loadQuestions: (() => Promise<{ askers: readonly Asker[] }>) | undefined
}

/** Not React.lazy: that remembers a failure, and the next Q would not try again. */
export function LazyPredict({ loadQuestions, ...props }: Props) {
  const [loaded, setLoaded] = useState<{ View: typeof Predict; askers: readonly Asker[] } | 'failed'>()
  useEffect(() => {
    Promise.all([import('./Predict.tsx'), loadQuestions?.()]).then(
      ([module, own]) => setLoaded({ View: module.Predict, askers: own?.askers ?? [] }),
      () => setLoaded('failed'),
    )
  }, [loadQuestions])
  if (typeof loaded === 'object') return <loaded.View {...props} askers={loaded.askers} />
  return (
    <div className={props.railClass}>
      {loaded && <p role="alert">Could not load the questions. Check your connection, then reload the page.</p>}
    </div>
  )
}
