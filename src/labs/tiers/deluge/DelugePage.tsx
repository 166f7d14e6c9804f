import { useMemo } from 'react'
import { InteractiveChart } from '../../../ui/chart/Chart.tsx'
import { ChartTable } from '../../../ui/chart/ChartTable.tsx'
import { SegmentedControl } from '../../../ui/Segments.tsx'
import { CalculatorPage } from '../../../ui/sheet/Sheet.tsx'
import { useUrlErrorNotice } from '../../../ui/useAddressFaults.ts'
import { useUrlState } from '../../../ui/useAddressState.ts'
import type { LabPageProps } from '../../lab.ts'
import {
  DATA_GROWTH_CHARTS,
  type DataGrowthSettings,
  dataGrowthSettingsFromUrl,
  formatDataGrowthUrl,
  parseDataGrowthUrl,
} from './address.ts'
import { dataGrowthChart } from './chart.ts'
import { DataGrowthSidebar } from './DelugeRail.tsx'
import { DataGrowthSources } from './Sources.tsx'
import { dataGrowthHeadline } from './words.ts'

/** The data deluge (S1). Shows when one machine can no longer store the data, or read it within a day. */
export function DataGrowthPage({ urlState, saveUrlState }: LabPageProps) {
  const [settings, change] = useUrlState(urlState, saveUrlState, dataGrowthSettingsFromUrl, formatDataGrowthUrl)
  useUrlErrorNotice(urlState, parseDataGrowthUrl)
  const chart = useMemo(() => dataGrowthChart(settings), [settings])
  const set = (to: Partial<DataGrowthSettings>) => change((old) => ({ ...old, ...to }))
  return (
    <CalculatorPage
      title="Data growth"
      sentence={dataGrowthHeadline(settings)}
      figure={({ height }) => (
        <InteractiveChart
          chart={chart}
          height={height}
          choice={{ x: settings.year, choose: (year) => set({ year }) }}
        />
      )}
      table={<ChartTable chart={chart} />}
      tools={
        <SegmentedControl
          label="Chart"
          options={DATA_GROWTH_CHARTS}
          value={settings.show}
          onChange={(show) => set({ show })}
        />
      }
      sidebar={<DataGrowthSidebar place={settings} onChange={set} />}
      footer={<DataGrowthSources />}
    />
  )
}
