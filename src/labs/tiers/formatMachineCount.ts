import { formatChartNumber } from '../../ui/formatChartNumber.ts'

export const formatMachineCount = (count: number): string =>
  `${formatChartNumber(count)} machine${count === 1 ? '' : 's'}`
