import { CalculatorSection } from '../../../../ui/page/CalculatorPage.tsx'
import { annualGrowthPercent } from './growth.ts'
import { DEFAULT_DATA_GROWTH } from './urlState.ts'

/** Explains which of the page's default values are published figures and which are assumptions. */
export function DataGrowthSources() {
  return (
    <>
      <CalculatorSection title="Published figures">
        <p>
          In 1990 a typical disk stored 1,370 MB and read 4.4 MB/s. About 20 years later, it stored 1 TB and read 100
          MB/s (Tom White, <cite>Hadoop: The Definitive Guide</cite>). So capacity grew by{' '}
          {DEFAULT_DATA_GROWTH.disk_percent}% per year and read speed by {DEFAULT_DATA_GROWTH.rate_percent}%. IDC
          forecast that the world’s data would grow tenfold from 2006 to 2011, which is{' '}
          {DEFAULT_DATA_GROWTH.data_percent}% per year.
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
          Slide 37 compares the data from particle accelerators and DNA sequencers with Moore’s law, from 2010 to 2015,
          on a linear axis that ends at 60×. Those curves are not drawn here. To reach 60× in five years, set the data
          growth to {Math.round(annualGrowthPercent(60, 5))}% per year.
        </p>
      </CalculatorSection>
    </>
  )
}
