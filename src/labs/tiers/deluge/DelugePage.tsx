import { useMemo } from 'react'
import { InteractiveChart } from '../../../ui/chart/Chart.tsx'
import { ChartTable } from '../../../ui/chart/ChartTable.tsx'
import { SegmentedControl } from '../../../ui/Segments.tsx'
import { CalculatorPage } from '../../../ui/sheet/Sheet.tsx'
import { useUrlErrorNotice } from '../../../ui/useAddressFaults.ts'
import { useUrlState } from '../../../ui/useAddressState.ts'
import type { PageProps } from '../../lab.ts'
import { FIGURES, formatPlace, type Place, readAddress, readPlace } from './address.ts'
import { pictureOf } from './chart.ts'
import { DelugeRail } from './DelugeRail.tsx'
import { Sources } from './Sources.tsx'
import { sentenceOf } from './words.ts'

/** The data deluge (S1). Shows when one machine can no longer store the data, or read it within a day. */
export function DelugePage({ urlState, saveUrlState }: PageProps) {
  const [place, change] = useUrlState(urlState, saveUrlState, readPlace, formatPlace)
  useUrlErrorNotice(urlState, readAddress)
  const picture = useMemo(() => pictureOf(place), [place])
  const set = (to: Partial<Place>) => change((old) => ({ ...old, ...to }))
  return (
    <CalculatorPage
      title="Data growth"
      sentence={sentenceOf(place)}
      figure={({ height }) => (
        <InteractiveChart chart={picture} height={height} choice={{ x: place.year, choose: (year) => set({ year }) }} />
      )}
      table={<ChartTable chart={picture} />}
      tools={<SegmentedControl label="Chart" options={FIGURES} value={place.show} onChange={(show) => set({ show })} />}
      sidebar={<DelugeRail place={place} onChange={set} />}
      footer={<Sources />}
    />
  )
}
