import { useMemo } from 'react'
import { DATA_GROWTH_CHART_TITLES, dataGrowthUrlCodec } from '../../../../page-models/tiers/data-growth/urlState.ts'
import { ChartTable } from '../../../../ui/chart/ChartTable.tsx'
import { InteractiveChart } from '../../../../ui/chart/InteractiveChart.tsx'
import { SegmentedControl } from '../../../../ui/controls/SegmentedControl.tsx'
import { CalculatorPage, CalculatorSection } from '../../../../ui/page/CalculatorPage.tsx'
import { usePageState } from '../../../../ui/page/usePageState.ts'
import type { LabPageProps } from '../../../lab.ts'
import { buildDataGrowthChart } from './chart.ts'
import { DataGrowthSidebar } from './DataGrowthSidebar.tsx'
import { formatDataGrowthHeadline } from './headline.ts'

/**
 * The page about data growth. It shows the year from which one machine can no longer store the data, or read it within
 * a day.
 */
export function DataGrowthPage(props: LabPageProps) {
  const [settings, set] = usePageState(props, dataGrowthUrlCodec)
  const chart = useMemo(() => buildDataGrowthChart(settings), [settings])
  return (
    <CalculatorPage
      title="Data growth"
      sentence={formatDataGrowthHeadline(settings)}
      figure={({ height }) => (
        <InteractiveChart
          chart={chart}
          height={height}
          choice={settings.show === 'science' ? undefined : { x: settings.year, choose: (year) => set({ year }) }}
        />
      )}
      table={<ChartTable chart={chart} />}
      tools={
        <SegmentedControl
          label="Chart"
          options={DATA_GROWTH_CHART_TITLES}
          value={settings.show}
          onChange={(show) => set({ show })}
        />
      }
      sidebar={<DataGrowthSidebar settings={settings} onChange={set} />}
      footer={<DataGrowthSources />}
    />
  )
}

/** Explains which of the page's default values are published figures and which are assumptions. */
function DataGrowthSources() {
  const { disk_percent, rate_percent, data_percent } = dataGrowthUrlCodec.defaults
  return (
    <>
      <CalculatorSection title="Published figures">
        <p>
          In 1990 a typical disk stored 1,370 MB and read 4.4 MB/s. About 20 years later, it stored 1 TB and read 100
          MB/s (Tom White, <cite>Hadoop: The Definitive Guide</cite>). So capacity grew by {disk_percent}% per year and
          read speed by {rate_percent}%. IDC forecast that the world’s data would grow tenfold from 2006 to 2011, which
          is {data_percent}% per year.
        </p>
      </CalculatorSection>
      <CalculatorSection title="Assumptions">
        <p>
          The data size in 2010 is an example. All growth rates stay constant, which is optimistic for disks. Moore’s
          law doubles the number of transistors every two years. Each machine has one disk, and n machines read n times
          as fast, so a full scan takes D / (n × r), where D is the data size and r is the read speed.
        </p>
      </CalculatorSection>
      <CalculatorSection title="Comparison with the slide">
        <p>
          Slide 37 compares the data from particle accelerators and DNA sequencers with Moore’s law, from 2010 to 2015.
          The chart “Data sources” draws these curves with assumed rates, so its values differ from those on the slide.
        </p>
      </CalculatorSection>
    </>
  )
}
