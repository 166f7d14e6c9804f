import { formatChartNumber } from '../../ui/chart/picture.ts'

export const formatMachineCount = (count: number): string =>
  `${formatChartNumber(count)} machine${count === 1 ? '' : 's'}`
