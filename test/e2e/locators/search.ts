// Controls of the search.
import { button, type Scope } from './common.ts'

export const search = {
  box: button('Search, or ask a question'),
  presenterButton: button('Search'),
  field: (scope: Scope) => scope.getByRole('combobox'),
  results: (scope: Scope, kind: string) => scope.getByRole('option').locator(`[data-kind="${kind}"]`),
  backToLecture: button('Back to the lecture'),
}
