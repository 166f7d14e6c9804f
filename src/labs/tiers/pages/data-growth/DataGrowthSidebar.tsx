import { distinctItems } from '../../../../engine/text/collections.ts'
import { DATA_GROWTH_FIRST_YEAR, projectDataGrowth } from '../../../../page-models/tiers/data-growth/growth.ts'
import { growthRatesInSelectedChart } from '../../../../page-models/tiers/data-growth/growthRates.ts'
import {
  DATA_GROWTH_SLIDER_VALUES,
  type DataGrowthSettings,
  type DataGrowthSliderName,
} from '../../../../page-models/tiers/data-growth/urlState.ts'
import { DiscreteValueSlider } from '../../../../ui/controls/DiscreteValueSlider.tsx'
import { formatChartNumber } from '../../../../ui/formatChartNumber.ts'
import { CalculatorSection, LabeledValueList } from '../../../../ui/page/CalculatorPage.tsx'
import { formatByteSize, formatLargeNumber, formatReadableDuration } from '../../../../ui/page/formatQuantities.ts'
import { usePermissions } from '../../../../ui/page/usePermissions.ts'
import { formatMachineCount } from '../../formatMachineCount.ts'
import { GrowthRateList } from './GrowthRateList.tsx'

const terabytes = (tb: number) => formatByteSize(tb * 1e12)
const percent = (value: number) => `${value}%`

interface DataGrowthSidebarProps {
  settings: DataGrowthSettings
  onChange(to: Partial<DataGrowthSettings>): void
}

export function DataGrowthSidebar({ settings, onChange }: DataGrowthSidebarProps) {
  const { show, year, machines } = settings
  const { canInspect } = usePermissions()
  const projection = projectDataGrowth(settings, year)
  // In place of the details, a summary lists only the scan times or the sizes, depending on the selected chart.
  const scanTimes = distinctItems([1, machines]).map(
    (count) => [formatMachineCount(count), formatReadableDuration(projection.alone_s / count)] as const,
  )
  const sizes = [
    ['Data', formatByteSize(projection.data_bytes)],
    ['One disk', formatByteSize(projection.disk_bytes)],
  ] as const
  const slider = (name: DataGrowthSliderName, letter: string, label: string, text: (value: number) => string) => (
    <DiscreteValueSlider
      letter={letter}
      description={label}
      stops={DATA_GROWTH_SLIDER_VALUES[name]}
      value={settings[name]}
      text={text(settings[name])}
      onChange={(value) => onChange({ [name]: value })}
    />
  )
  return (
    <>
      <CalculatorSection title="Year and cluster size" hasMainSettings>
        {slider('year', 't', 'Year', String)}
        {slider('machines', 'n', 'Machines', formatChartNumber)}
      </CalculatorSection>
      <CalculatorSection title="Yearly growth and its source" showInPresenterMode>
        <GrowthRateList rates={growthRatesInSelectedChart(settings)} />
      </CalculatorSection>
      {!canInspect && (show === 'size' || show === 'pass') && (
        <CalculatorSection title={show === 'pass' ? `Scan time in ${year}` : `Size in ${year}`} showInPresenterMode>
          <LabeledValueList rows={show === 'pass' ? scanTimes : sizes} />
          <p>
            Assumed: {terabytes(settings.data_tb)} of data in {DATA_GROWTH_FIRST_YEAR}.
          </p>
        </CalculatorSection>
      )}
      <CalculatorSection title={`Projection for ${year}`}>
        <LabeledValueList
          rows={[
            ['Data size', formatByteSize(projection.data_bytes)],
            ['Disk capacity', formatByteSize(projection.disk_bytes), projection.toHold > 1],
            ['Disk read speed', `${formatByteSize(projection.rate_bytes_s)}/s`],
            ['Scan time, 1 machine', formatReadableDuration(projection.alone_s), projection.toRead > 1],
            [
              `Scan time, ${formatMachineCount(machines)}`,
              formatReadableDuration(projection.together_s),
              projection.toRead > machines,
            ],
            ['Machines to store the data', formatLargeNumber(projection.toHold)],
            ['Machines for a 1-day scan', formatLargeNumber(projection.toRead)],
          ]}
        />
      </CalculatorSection>
      <CalculatorSection title={`Starting values in ${DATA_GROWTH_FIRST_YEAR}`}>
        {slider('data_tb', 'D', 'Data size', terabytes)}
        {slider('disk_tb', 'C', 'Disk capacity', terabytes)}
        {slider('rate_mb_s', 'r', 'Read speed', (mb) => `${formatByteSize(mb * 1e6)}/s`)}
      </CalculatorSection>
      <CalculatorSection title="Growth per year">
        {slider('data_percent', 'D', 'Data growth', percent)}
        {slider('disk_percent', 'C', 'Capacity growth', percent)}
        {slider('rate_percent', 'r', 'Speed growth', percent)}
      </CalculatorSection>
    </>
  )
}
