import { useEffect, useState } from 'react'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators, formatWithSeparators } from '../../../engine/text/plural.ts'
import { useSparkScenario } from '../typedRun.ts'
import { findBytesReadBenchmarkForScenario } from './comparedRuns.ts'
import type { BytesReadBenchmarkResult } from './measureBytes.ts'
import styles from './panes.module.css'

/** Compares the bytes that a lesson's program reads with the bytes that its alternatives read. */
export function BytesReadComparisonPane() {
  const scenario = useSparkScenario()
  const kind = scenario && findBytesReadBenchmarkForScenario(scenario)
  const [measured, setMeasured] = useState<Readonly<Record<string, BytesReadBenchmarkResult | 'failed'>>>({})
  useEffect(() => {
    if (kind === undefined) return
    void import('./measureBytes.ts')
      .then(({ runBytesReadBenchmark }) => runBytesReadBenchmark(kind))
      .catch(() => 'failed' as const)
      .then((result) => setMeasured((old) => ({ ...old, [kind]: result })))
  }, [kind])
  if (scenario === undefined || kind === undefined) return null
  const comparison = measured[kind]
  if (typeof comparison !== 'object') {
    return (
      <p className={styles.section} aria-busy={comparison === undefined}>
        {comparison
          ? 'Could not load the comparison. Check your connection, then reload the page.'
          : 'Running the comparison…'}
      </p>
    )
  }
  const { title, runs, conclusion } = comparison
  const maxBytes = maxOverItems(runs, (run) => run.inputBytes + run.shuffleBytes)
  const widthOf = (bytes: number) => ({ width: `${(100 * bytes) / maxBytes}%` })
  return (
    <section className={styles.section} data-byte-comparison>
      <h2>{title}</h2>
      <p className={styles.muted}>
        From <span className={styles.input} /> input files + <span className={styles.shuffle} /> shuffle files, without
        failures
      </p>
      {runs.map(({ label, program, inputBytes, shuffleBytes }) => (
        <div key={label} data-compared-run>
          <p className={styles.heading}>
            <span className={program === scenario.config.program ? styles.current : undefined}>{label}</span>
            <span>
              {formatWithSeparators(inputBytes)} + {formatWithSeparators(shuffleBytes)} ={' '}
              <b>{formatCountWithSeparators(inputBytes + shuffleBytes, 'byte')}</b>
            </span>
          </p>
          <div className={styles.bar}>
            <span className={styles.input} style={widthOf(inputBytes)} />
            <span className={styles.shuffle} style={widthOf(shuffleBytes)} />
          </div>
        </div>
      ))}
      <p className={styles.muted}>{conclusion}</p>
    </section>
  )
}
