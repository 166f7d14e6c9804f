import { formatChartNumber } from '../../ui/chart/chartModel.ts'

export const formatMachineCount = (count: number): string =>
  `${formatChartNumber(count)} machine${count === 1 ? '' : 's'}`
