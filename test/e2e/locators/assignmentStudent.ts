// Controls of the students' copy of an assignment.
import { button, byRole, byText, menuItem, type Scope } from './common.ts'

export const student = {
  overview: (scope: Scope) => scope.locator('[data-student-assignment]'),
  id: byRole('textbox', 'Student ID'),
  saveId: button('Save ID'),
  missingId: byText('Enter your student ID first.'),
  changeId: button('Change ID'),
  otherNumbersWarning: byText('some problems get other numbers'),
  items: (scope: Scope) => scope.getByRole('list', { name: 'Items', exact: true }).getByRole('button'),
  /** Finds an item by a part of its stop's title or of its headline. */
  item: (scope: Scope, text: string) => student.items(scope).filter({ hasText: text }),
  status: { none: /Not answered$/, answered: /Answered$/, met: /Goals met$/, missed: /Goals not met$/ },
  footer: byRole('region', 'Assignment navigation'),
  showOverview: (scope: Scope) => scope.getByTitle('Show all steps'),
  choices: (scope: Scope) => scope.getByRole('list', { name: 'Choices' }).getByRole('button'),
  savedTask: (scope: Scope, result: 'met' | 'missed') => scope.locator(`[data-saved-answer="${result}"]`),
  showSavedAnswer: button('Show my saved answer'),
  settingValue: (scope: Scope, value: string) => scope.getByRole('button', { name: value, exact: true }),
  destroyDisk: menuItem(/^Destroy disk/),
  replicas: (scope: Scope) => scope.locator('svg [data-node^="N"]'),
  refusedMove: byText(/In this task, you/),
  handIn: button('Hand in'),
  unfinished: (scope: Scope) => scope.getByRole('list', { name: 'Unfinished items' }).getByRole('listitem'),
  download: button('Download the hand-in'),
  keepOwnAnswers: button('Keep this browser’s answers'),
  useAnswersOfFile: button('Use the file’s answers'),
  openAssignmentFirst: byText('open the link or file from your teacher'),
  backToAssignment: button('Back to the assignment'),
  home: byRole('link', 'Clusterscope'),
  storageWarning: byText('This browser cannot store your answers'),
}
