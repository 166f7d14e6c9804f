import { formatChartNumber } from '../../ui/chart/picture.ts'

export const machinesText = (count: number): string => `${formatChartNumber(count)} machine${count === 1 ? '' : 's'}`
