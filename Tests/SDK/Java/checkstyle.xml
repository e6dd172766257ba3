<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "configuration_1_3.dtd">
<module name="Checker">
    <property name="charset" value="UTF-8"/>
    <property name="fileExtensions" value="java"/>
    <module name="FileLength">
        <property name="max" value="400"/>
    </module>
    <module name="FileTabCharacter"/>
    <module name="LineLength">
        <property name="max" value="120"/>
    </module>
    <module name="NewlineAtEndOfFile"/>
    <module name="SuppressionSingleFilter">
        <property name="checks" value="MissingJavadoc"/>
        <property name="files" value="/bandera/internal/|/Tests/SDK/Java/"/>
    </module>
    <module name="TreeWalker">
        <module name="AvoidStarImport"/>
        <module name="EqualsHashCode"/>
        <module name="Indentation"/>
        <module name="MissingJavadocMethod"/>
        <module name="MissingJavadocType"/>
        <module name="ModifierOrder"/>
        <module name="NeedBraces"/>
        <module name="OneStatementPerLine"/>
        <module name="RedundantImport"/>
        <module name="StringLiteralEquality"/>
        <module name="TodoComment"/>
        <module name="UnusedImports"/>
    </module>
</module>
