// The controls with which a teacher creates and hands out an assignment.
import { button, byRole, byText, menuItem, type Scope } from './common.ts'

const checkbox = (scope: Scope, name: string | RegExp) => byRole('checkbox', name)(scope)

export const newAssignment = {
  open: button(/^Create an assignment/),
  title: byRole('textbox', 'Title'),
  topic: (scope: Scope, title: string) => checkbox(byRole('group', 'Topics')(scope), title),
  topics: (scope: Scope) => byRole('group', 'Topics')(scope).getByRole('checkbox'),
  item: (scope: Scope, title: string) => checkbox(scope, new RegExp(`^${title} (Problem|Question|Task)`)),
  items: (scope: Scope) => byRole('group', /^Items on /)(scope).getByRole('checkbox'),
  sameNumbers: button('Same for everyone'),
  create: button('Create and edit'),
  add: button('Add to the assignment'),
}

export const assignmentEditor = {
  title: byRole('textbox', 'Assignment title'),
  points: byRole('textbox', 'Points'),
  personalNumbers: byRole('switch', 'Personal numbers'),
  hints: byRole('checkbox', 'Students get the hints'),
  hiddenInput: byRole('textbox', 'Hidden input'),
  addItems: menuItem(/^Prepared items…/),
  total: (scope: Scope, points: number) => byText(`Total: ${points} points`)(scope),
  refusal: byText('This item cannot be graded.'),
  handOut: button('Hand out…'),
}

export const handOut = {
  copyLink: button(/^Copy the students’ link/),
  downloadCopy: button(/^Download the students’ copy/),
  downloadApp: button(/^Download the app with the assignment/),
  linkToDisk: byText('The link would work only on this computer'),
  downloadInstead: button('Download the file'),
  saveTeacherFile: button(/^Save the teacher’s file/),
  tryAsStudent: button(/^Try it as a student/),
  grade: button(/^Grade hand-ins/),
  refusal: byText('This assignment cannot be handed out yet'),
  editCopy: button('Edit a copy'),
  prepared: (scope: Scope, topic: string) => byRole('listitem', `${topic} assignment`)(scope),
}
