import { useEffect, useState } from 'react'
import type { Experiment } from '../../experiments/experiment.ts'
import { experimentNames, loadExperiment } from '../../experiments/registry.ts'
import type { PageProps } from '../lab.ts'
import styles from './ExperimentsPage.module.css'
import { Workbench } from './Workbench.tsx'

/** The page on which the user picks one of a lab's experiments, runs it in a web worker, and sees its charts. */
export function ExperimentsPage({ lab, urlState, saveUrlState }: PageProps) {
  const loaded = useExperiments(lab)
  if (loaded === undefined) return null
  if (loaded === 'failed' || loaded.length === 0) {
    return (
      <p className={styles.empty}>
        {loaded === 'failed'
          ? 'The experiments could not be loaded. Check your connection, then reload the page.'
          : 'This lab has no experiments.'}
      </p>
    )
  }
  return <Workbench key={lab} experiments={loaded} urlState={urlState} saveUrlState={saveUrlState} />
}

/** The MapReduce lab also includes the HDFS experiments. */
function namesOf(lab: string): readonly string[] {
  const parts = lab === 'mapreduce' ? [lab, 'hdfs'] : [lab]
  return experimentNames.filter((name) => parts.some((part) => name.startsWith(`${part}/`)))
}

/** Loads the experiments of a lab. Returns undefined while they are loading. */
function useExperiments(lab: string): readonly Experiment[] | 'failed' | undefined {
  const [loaded, setLoaded] = useState<{ lab: string; experiments: readonly Experiment[] | 'failed' }>()
  useEffect(() => {
    let wanted = true
    const take = (experiments: readonly Experiment[] | 'failed') => {
      if (wanted) setLoaded({ lab, experiments })
    }
    const names = namesOf(lab)
    Promise.all(names.map(loadExperiment)).then(
      (found) => take(found.filter((one) => one !== undefined)),
      () => take('failed'),
    )
    return () => {
      wanted = false
    }
  }, [lab])
  return loaded?.lab === lab ? loaded.experiments : undefined
}
