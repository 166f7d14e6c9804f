import { dataGrowthFacts } from '../../../../experiments/tiers/pages/data-growth/facts.ts'
import { dataGrowthUrlCodec } from '../../../../experiments/tiers/pages/data-growth/urlState.ts'
import { checksFromExpectedValues } from '../../../expectFacts.ts'
import type { LabPageKeySteps } from '../../../lab.ts'
import { dataGrowthChart } from './chart.ts'

/** The key steps that show why one machine is not enough. */
export const dataGrowthKeySteps: LabPageKeySteps = {
  beats: [
    {
      rest: dataGrowthUrlCodec.formatWith({ show: 'growth', year: 2015 }),
      claim:
        'The *data deluge*: in five years, data grows 10×, but the number of transistors on a chip (Moore’s law) grows only 5.7×.',
      check: checksFromExpectedValues({ data_times: 10, moore_times: 5.7 }),
      notes:
        'The market research firm IDC forecast this tenfold growth for 2006 to 2011. All curves assume a constant growth rate; they are not measurements.',
    },
    {
      rest: dataGrowthUrlCodec.formatWith({ show: 'size', year: 2016, machines: 1 }),
      claim:
        'Data grows faster than disks. A data set that filled half a disk in 2010 *no longer fits on one disk* in 2016.',
      check: checksFromExpectedValues({ full_year: 2016 }),
      question: 'Would a larger disk solve the problem?',
    },
    {
      rest: dataGrowthUrlCodec.formatWith({ machines: 1 }),
      claim:
        'Disk read speed grows even more slowly than capacity. From 2020 on, one machine needs *more than a day* to read all the data.',
      check: checksFromExpectedValues({ day_year: 2020 }),
      question: 'How long would 100 machines need?',
    },
    {
      rest: dataGrowthUrlCodec.formatWith({}),
      claim:
        'A cluster of 100 machines scans the same data in *17 minutes*, because each machine reads 1% of it in parallel.',
      check: checksFromExpectedValues({ together_minutes: 17 }),
      notes:
        'This assumes that the data is split evenly and that coordination takes no time. The MapReduce lab shows the effect of one slow worker.',
    },
  ],
  draw: async (rest, size) =>
    (await import('../../../../ui/chart/drawChartThumbnail.tsx')).drawChartThumbnail(
      dataGrowthChart({ ...dataGrowthUrlCodec.read(rest), show: 'growth' }),
      size,
    ),
  facts: dataGrowthFacts,
}
