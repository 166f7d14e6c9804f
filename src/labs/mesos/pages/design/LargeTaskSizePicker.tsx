import { range } from 'd3-array'
import { useState } from 'react'
import { fillClusterByRule, getLargeTaskSizes } from '../../../../page-models/mesos/design/manualOffers.ts'
import { MESOS_DESIGN_SLIDER_RANGES } from '../../../../page-models/mesos/design/urlState.ts'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import styles from './MesosDesignPage.module.css'

const LABEL = 'Hadoop’s task size in GB'
const isUnfair = (size_gb: number) => fillClusterByRule('drf', getLargeTaskSizes(size_gb)).isUnfair

/** Marks each tried size as fair or unfair. An unfair size ends the search, so all marks then appear. */
export function labelLargeTaskSizes(tried_gb: readonly number[]): Record<string, string> {
  const { min, max } = MESOS_DESIGN_SLIDER_RANGES.memory_gb
  const isKnown = (size_gb: number) => tried_gb.includes(size_gb) || tried_gb.some(isUnfair)
  const markOf = (size_gb: number) => (isKnown(size_gb) ? (isUnfair(size_gb) ? '✕' : '✓') : '?')
  return Object.fromEntries(range(min, max + 1).map((size_gb) => [size_gb, `${size_gb} ${markOf(size_gb)}`]))
}

export function LargeTaskSizePicker({ size_gb, onChange }: { size_gb: number; onChange(size_gb: number): void }) {
  const [tried_gb, setTried] = useState([size_gb])
  if (!tried_gb.includes(size_gb)) setTried([...tried_gb, size_gb])
  return (
    <div className={styles.sizePicker}>
      <span aria-hidden="true">{LABEL}</span>
      <SegmentedControl
        label={LABEL}
        options={labelLargeTaskSizes(tried_gb)}
        value={String(size_gb)}
        onChange={(size) => onChange(Number(size))}
      />
    </div>
  )
}
