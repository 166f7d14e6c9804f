import { useMemo } from 'react'
import { ChartTable } from '../../../../ui/chart/ChartTable.tsx'
import { InteractiveChart } from '../../../../ui/chart/InteractiveChart.tsx'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import { CalculatorPage } from '../../../../ui/page/CalculatorPage.tsx'
import { useUrlErrorNotice } from '../../../../ui/page/useUrlErrorNotice.ts'
import { useUrlState } from '../../../../ui/page/useUrlState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { dataGrowthChart } from './chart.ts'
import { DataGrowthSidebar } from './DataGrowthSidebar.tsx'
import { DataGrowthSources } from './DataGrowthSources.tsx'
import { dataGrowthHeadline } from './headline.ts'
import {
  DATA_GROWTH_CHARTS,
  type DataGrowthSettings,
  dataGrowthSettingsFromUrl,
  formatDataGrowthUrl,
  parseDataGrowthUrl,
} from './urlState.ts'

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
