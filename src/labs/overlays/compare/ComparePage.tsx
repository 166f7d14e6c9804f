import { useMemo, useState } from 'react'
import { PageNarration } from '../../../ui/Narration.tsx'
import { useUrlErrorNotice } from '../../../ui/useAddressFaults.ts'
import { useUrlState } from '../../../ui/useAddressState.ts'
import type { PageProps } from '../../lab.ts'
import { Column } from './Column.tsx'
import styles from './ComparePage.module.css'
import { HopBar } from './HopBar.tsx'
import { NextStep } from './NextStep.tsx'
import { formatPlace, type Place, readPlace } from './place.ts'
import { RaceTable } from './RaceTable.tsx'
import { raceOf } from './race.ts'
import { Settings } from './Settings.tsx'
import { useField } from './useField.ts'
import { sentenceAt } from './words.ts'

const read = (rest: string): Place => readPlace(rest).place

/** Steps through the same lookup in Chord, CAN, Pastry, Tapestry and Kademlia side by side (CS162 slide 12). */
export function ComparePage({ urlState, saveUrlState }: PageProps) {
  const [place, setPlace] = useUrlState(urlState, saveUrlState, read, formatPlace)
  useUrlErrorNotice(urlState, readPlace)
  const { nodes, fail, key, from } = place
  const { field, means, share } = useField(nodes, fail)
  const race = useMemo(() => field && raceOf(field, { key, from }), [field, key, from])
  const [asTable, setAsTable] = useState(false)
  // Messages are animated only when the user moves one step forward.
  const [hasStepped, setStepped] = useState(false)
  const step = Math.min(place.step, race?.end ?? 0)
  const isBuilt = field?.workload.nodes === nodes && field.fail === fail
  const go = (to: number) => {
    setStepped(to === step + 1)
    setPlace((old) => ({ ...old, step: to }))
  }
  return (
    <div
      className={styles.page}
      data-projected
      data-computed={(isBuilt && means !== undefined) || undefined}
      data-stepped={hasStepped || undefined}
    >
      <h1 className={styles.topic}>
        <b>Other DHTs</b> · Comparison with Chord · slide 12
      </h1>
      {!isBuilt && <progress value={share} aria-label="Building the routing tables" />}
      <div className={styles.voice}>
        <PageNarration sentence={race ? sentenceAt(race, step) : ['The routing tables are being computed.']} />
      </div>
      {asTable && race ? (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
        <section className={styles.tables} aria-label="Table view of the lookups" tabIndex={0}>
          <RaceTable race={race} step={step} means={means} />
        </section>
      ) : (
        <div className={styles.columns}>
          {race?.runs.map((trip, i) => (
            <Column key={trip.name} trip={trip} step={step} fail={race.networks.fail} means={means?.[i]} />
          ))}
        </div>
      )}
      <Settings place={place} race={race} onPlace={(next) => setPlace(() => next)}>
        <label>
          <input type="checkbox" checked={asTable} onChange={() => setAsTable(!asTable)} />
          Table view
        </label>
      </Settings>
      {race && (
        <HopBar race={race} step={step} onGo={go}>
          {step === race.end && <NextStep place={place} onPlace={(next) => setPlace(() => next)} />}
        </HopBar>
      )}
    </div>
  )
}
