// The controls of the experiment pages.
import { button, byRole, type Scope } from './common.ts'

export const experiments = {
  form: byRole('form', 'Parameters'),
  field: (scope: Scope, parameter: string) => scope.locator(`[data-parameter="${parameter}"]`).locator('input, select'),
  increaseSeed: button('increase seed'),
  run: button('Run'),
  runSweep: button(/^Run sweep/),
  cancel: button('Cancel'),
  work: (scope: Scope) => scope.locator('[data-work]'),
  result: byRole('region', 'Result'),
  figure: (scope: Scope, name: string) => scope.locator(`[data-figure="${name}"] td`).first(),
  charts: (scope: Scope) => scope.locator('figure svg[role="img"]'),
  chartPager: byRole('group', 'Charts'),
  chartProbe: byRole('slider', /^Values of/),
  downloadCsv: button('Download CSV'),
  downloadSvg: button(/as SVG$/),
}
