// Controls of the page that grades hand-ins.
import { button, byRole, byText, type Scope } from './common.ts'

const studentTable = byRole('table', 'Results by student')

export const gradingPage = {
  assignment: byRole('combobox', 'Assignment'),
  openAssignmentFile: button('Open an assignment file…'),
  automaticChoice: (scope: Scope) => scope.getByText(/This assignment was/),
  linkOnTeachPage: byRole('link', /^Grade hand-ins/),
  version: (scope: Scope, title: string, points: number) =>
    scope.getByText(new RegExp(`^The scores use “${title}”: \\d+ items?, ${points} points, changed `)),
  otherNumbers: (scope: Scope, count: number) => byText(`${count} students had other numbers`)(scope),
  noWrongAnswers: byText('No wrong answers'),
  copiedFile: byText('Different submitters handed in the same file.'),
  keepFileVersion: button(/the file’s version/),
  otherVersionNotice: (scope: Scope) => scope.getByText(/is another version of this assignment$/),
  studentCopyRefusal: (scope: Scope) => scope.getByText(/This file is the students’ copy/),
  addFiles: button('Add files'),
  addFolder: button('Add a folder'),
  removeAllFiles: button('Remove all files'),
  progress: byRole('progressbar', 'Grading progress'),
  cancel: button('Cancel'),
  gradeRemaining: button('Grade these files'),
  headline: (scope: Scope) => scope.locator('[data-headline]'),
  /** The row of an item in the class's table, or its entry in a student's dialog. */
  item: (scope: Scope, id: string) => scope.locator(`[data-item="${id}"]`),
  wrongAnswer: button(/ from \d+ students?/),
  studentRows: (scope: Scope) => studentTable(scope).locator('tbody tr'),
  student: (scope: Scope, id: string) => button(id)(studentTable(scope)),
  search: byRole('searchbox', 'Find a student ID'),
  sortByScore: button('Score'),
  nextPage: button('Next'),
  replay: byRole('link', /^(Replay|Show worked) run/),
  solution: button('Show solution'),
  question: button('Show question'),
  undecidedAnswers: button(/^\d+ undecided$/),
  replaced: byRole('region', 'Replaced files'),
  rejected: byRole('region', 'Files that could not be graded'),
  duplicates: byRole('region', 'Students with several files'),
  duplicateFile: (scope: Scope, name: string) => byRole('radio', name)(scope),
  notes: byRole('region', 'Notes on graded files'),
  downloadCsv: button('Download CSV'),
  downloadAllFeedback: button('Download all feedback'),
  downloadFeedback: button('Download feedback'),
}
