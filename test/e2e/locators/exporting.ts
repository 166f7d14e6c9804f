// Controls that export or embed a run.
import { button, byLabel, byRole, byText, menuItem } from './common.ts'

/** The beginning of the export command's title, in the menu and in the palette. */
export const EXPORT_COMMAND = 'Export'

export const exporting = {
  openItem: menuItem(new RegExp(`^${EXPORT_COMMAND}`)),
  openButton: button(`${EXPORT_COMMAND}…`),
  svg: button('SVG'),
  png: button('PNG'),
  gif: button('GIF'),
  pdf: button('PDF'),
  slides: button('PowerPoint'),
  trace: button('JSON Lines'),
  htmlFile: button('HTML file'),
  firstStep: byLabel(/From step/),
  lastStep: byLabel('to'),
  cancel: button('Cancel'),
  lectureSlides: button('Export as PowerPoint…'),
  copyEmbedCode: menuItem(/^Copy embed code/),
  embedCodeCopied: byText('Copied the embed code'),
  fullAppLink: byRole('link', /Clusterscope/),
}
