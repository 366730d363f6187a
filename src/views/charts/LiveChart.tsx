export { default } from '../../viz/statechart/Statechart';
