import { report } from './program.js';

window.report = report;
