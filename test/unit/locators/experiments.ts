// The component tests of the experiment pages find controls here, so a changed label is corrected in one place.
import { screen } from '@testing-library/react'
import { formatParameterName } from '../../../src/labs/experiments/model/text.ts'

const button = (label: string) => screen.getByRole('button', { name: label })

export const experimentPage = {
  field: (parameter: string) => screen.getByLabelText(formatParameterName(parameter)),
  increaseSeed: () => button('increase seed'),
  run: () => button('Run'),
  runSweep: (title: string) => button(`Run sweep: ${title}`),
  cancel: () => button('Cancel'),
  resetValues: () => button('Reset to defaults'),
  clearResults: () => button('Clear results'),
  experiment: ({ title }: { title: string }) => button(title),
  work: () => document.querySelector('[data-work]') as HTMLElement,
  result: () => screen.getByRole('region', { name: 'Result' }),
  /** Null while there are no results. */
  resultList: () => screen.queryByRole('region', { name: 'Results' }),
  compareWith: (entryTitle: string) => screen.getByRole('checkbox', { name: `Compare with ${entryTitle}` }),
  chartProbe: (title: string) => screen.getByRole('slider', { name: `Values of ${title}` }),
  downloadChart: (title: string) => button(`Download ${title} as SVG`),
  tableViewToggle: () => screen.getByRole('checkbox', { name: 'Table view' }),
}
