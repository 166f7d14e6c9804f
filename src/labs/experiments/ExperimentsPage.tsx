import { useEffect, useState } from 'react'
import { isNotUndefined } from '../../engine/text/collections.ts'
import type { Experiment } from '../../experiments/experiment.ts'
import { experimentNames, loadExperiment } from '../../experiments/registry.ts'
import type { LabPageProps } from '../lab.ts'
import { runCancelable } from '../runCancelable.ts'
import { ExperimentFormAndResults } from './ExperimentFormAndResults.tsx'
import styles from './ExperimentsPage.module.css'

/** The page on which the user picks one of a lab's experiments, runs it in a web worker, and sees its charts. */
export function ExperimentsPage(props: LabPageProps) {
  const loaded = useExperiments(props.lab)
  if (loaded === undefined) return null
  if (loaded === 'failed' || loaded.length === 0) {
    return (
      <p className={styles.empty}>
        {loaded === 'failed'
          ? 'The experiments could not be loaded. Check your connection, then reload the page.'
          : 'This topic has no experiments.'}
      </p>
    )
  }
  return <ExperimentFormAndResults key={props.lab} experiments={loaded} {...props} />
}

/** Returns the names of a lab's experiments. The MapReduce lab also includes the HDFS experiments. */
function experimentNamesOfLab(lab: string): readonly string[] {
  const parts = lab === 'mapreduce' ? [lab, 'hdfs'] : [lab]
  return experimentNames.filter((name) => parts.some((part) => name.startsWith(`${part}/`)))
}

/** Loads the experiments of a lab. Returns undefined while they are loading. */
function useExperiments(lab: string): readonly Experiment[] | 'failed' | undefined {
  const [loaded, setLoaded] = useState<{ lab: string; experiments: readonly Experiment[] | 'failed' }>()
  useEffect(() => {
    return runCancelable(async (isCanceled) => {
      const experiments = await Promise.all(experimentNamesOfLab(lab).map(loadExperiment)).then(
        (found) => found.filter(isNotUndefined),
        () => 'failed' as const,
      )
      if (!isCanceled()) setLoaded({ lab, experiments })
    })
  }, [lab])
  return loaded?.lab === lab ? loaded.experiments : undefined
}
